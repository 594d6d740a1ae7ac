package io.reprise.broker.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.ra.adapter.RepriseResourceAdapter;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.environment.Login;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.TestTransactions;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ManagedConnection;
import java.time.InstantSource;
import java.util.Set;
import javax.security.auth.Subject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the managed connection factory as the container's pool uses it. */
class ManagedConnectionFactoryTest {
    private static final SessionRequest REQUEST = new SessionRequest("shop", Login.NONE);

    @RegisterExtension
    final ObservedBroker broker = new ObservedBroker();

    private final Subject subject = new Subject();
    private final RepriseManagedConnectionFactory factory = new RepriseManagedConnectionFactory();

    @BeforeEach
    void startAdapter() {
        ManualAdapterExecutor works = new ManualAdapterExecutor(broker);
        EngineAccess engine = new EngineAccess(works, () -> broker::spi);
        engine.open();
        works.runAll();
        factory.setResourceAdapter(new RepriseResourceAdapter() {
            @Override
            public AdapterEnvironment environment() {
                return new AdapterEnvironment(engine, works, TestTransactions.server(), InstantSource.system());
            }
        });
    }

    @Test
    void anIdleConnectionIsInvalidOnceItsVpnIsDeleted() throws ResourceException {
        broker.createVpn("shop");
        factory.setVpn("shop");
        ManagedConnection pooled = factory.createManagedConnection(subject, REQUEST);
        pooled.getConnection(subject, REQUEST);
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
