package io.reprise.broker.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.spi.artemis.FactoryProperties;
import io.reprise.broker.ra.environment.Login;
import io.reprise.broker.ra.jms.Domain;
import io.reprise.broker.ra.jms.TemporaryDestinations;
import jakarta.jms.Session;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ManagedConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the managed connection factory as the container's pool uses it. */
class ManagedConnectionFactoryTest extends PoolFixture {
    private static final SessionRequest REQUEST = new SessionRequest("shop", Login.NONE);

    @Test
    void anIdleConnectionIsInvalidOnceItsVpnIsDeleted() throws Exception {
        broker.createVpn("shop");
        factory.setVpn("shop");
        ManagedConnection pooled = factory.createManagedConnection(subject, REQUEST);
        ((PooledSession) pooled.getConnection(subject, REQUEST))
                .open(new PooledSession.Options(Session.AUTO_ACKNOWLEDGE, Domain.ANY, new TemporaryDestinations()));
        pooled.cleanup();
        assertThat(factory.getInvalidConnections(Set.of(pooled))).isEmpty();
        assertThat(factory.matchManagedConnections(Set.of(pooled), subject, REQUEST))
                .isSameAs(pooled);

        broker.spi().deleteVpn("shop", -1);

        // A node that does not own the VPN learns of the deletion at its next check.
        await().untilAsserted(() ->
                assertThat(factory.getInvalidConnections(Set.of(pooled))).containsExactly(pooled));
        assertThat(factory.matchManagedConnections(Set.of(pooled), subject, REQUEST))
                .isNull();
        pooled.destroy();
    }

    @Test
    void eachFactoryInterfaceDeclaresTheSameProperties() throws Exception {
        String descriptor = Files.readString(Path.of("src/main/rar/META-INF/ra.xml"));

        List<String> properties = Stream.of(descriptor.split("<connection-definition>", -1))
                .filter(definition -> definition.contains("<connectionfactory-interface>jakarta.jms."))
                .map(definition -> definition.substring(
                        definition.indexOf("<config-property>"), definition.indexOf("<connectionfactory-interface>")))
                .map(declarations -> declarations.replaceAll("<description>.*|\\s", ""))
                .toList();

        assertThat(properties).hasSize(3).containsOnly(properties.get(0));
    }

    @Test
    void theMigrationCheckKnowsExactlyThePropertiesThatHaveASetter() {
        List<String> properties = Stream.of(RepriseManagedConnectionFactory.class.getMethods())
                .filter(method -> method.getName().startsWith("set"))
                .filter(method -> List.of(String.class, Boolean.class).contains(method.getParameterTypes()[0]))
                .map(method -> method.getName().substring(3))
                .toList();

        assertThat(properties)
                .allMatch(FactoryProperties::isAccepted)
                .hasSize(FactoryProperties.APPLIED.size() + FactoryProperties.WITHOUT_EFFECT.size());
    }

    @Test
    void refusesAnUnknownConnectionMode() {
        factory.setConnectionMode("pooled");

        assertThatThrownBy(this::deploy)
                .hasMessageContaining("connectionMode 'pooled', allowed: [local-transactions, managed, unmanaged]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"60", "-PT1S"})
    void refusesAnInvalidStartupTimeout(String timeout) {
        factory.setStartupTimeout(timeout);

        assertThatThrownBy(this::deploy).hasMessageContaining("startupTimeout '" + timeout + "'");
    }

    private void deploy() throws ResourceException {
        factory.createConnectionFactory((managed, request) ->
                managed.createManagedConnection(subject, request).getConnection(subject, request));
    }
}
