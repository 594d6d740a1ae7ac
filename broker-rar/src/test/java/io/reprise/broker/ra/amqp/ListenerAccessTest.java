package io.reprise.broker.ra.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.access.AclProfileAttributes;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.access.DefaultAction;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.model.spi.access.Grant;
import io.reprise.broker.model.spi.access.LoginWatch;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.vpn.VpnName;
import jakarta.jms.Connection;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.Topic;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Instant;
import java.util.Optional;
import org.apache.qpid.protonj2.types.security.SaslCode;
import org.apache.qpid.protonj2.types.transport.AMQPHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests authentication and access rules for new and open AMQP connections. */
final class ListenerAccessTest extends AmqpFixture {
    private void disallow(Attribute<DefaultAction> action) {
        AttributeValues rules = AclProfileAttributes.ALL
                .defaults()
                .with(AclProfileAttributes.CONNECT, DefaultAction.ALLOW)
                .with(action, DefaultAction.DISALLOW);
        broker.administration().objects().change(ObjectName.of(ObjectKind.ACL_PROFILE, "default"), rules, -1);
    }

    @ParameterizedTest
    @CsvSource({"alice,wrong", "'',secret", "vpn:default:,secret", "vpn:missing:alice,secret"})
    void refusesBadCredentials(String user, String password) throws IOException {
        assertThat(socket().login(user, password)).isEqualTo(SaslCode.AUTH);
        awaitClosed(CloseReason.LOGIN_REFUSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?amqp.saslLayer=false"})
    void refusesAnonymousClientsByDefault(String options) {
        assertThatThrownBy(() -> connectAnonymously(options)).isInstanceOf(JMSException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?amqp.saslLayer=false"})
    void anonymousClientsGetTheConfiguredUsername(String options) throws JMSException {
        set("anonymousUsername", "guest");

        assertThat(connectAnonymously(options)).isEqualTo(new ClientIdentity("guest", "127.0.0.1", false));
    }

    @Test
    void closingTheVpnShutsOutStrangersAndAnonymousClients() throws IOException, JMSException {
        set("anonymousUsername", "default");
        assertThat(connectAnonymously("").username()).isEqualTo("default");
        assertThat(socket().login("alice", "secret")).isEqualTo(SaslCode.OK);

        broker.administration().changeVpn(VpnSettings.DEFAULTS.with(VpnAttributes.CLOSED, true), -1);

        awaitClosed(CloseReason.LOGIN_REFUSED);
        assertThatThrownBy(() -> connectAnonymously("")).isInstanceOf(JMSException.class);
    }

    private ClientIdentity connectAnonymously(String options) throws JMSException {
        try (Connection connection = factory(options).createConnection(null, null)) {
            connection.start();
            return registry.connections().findFirst().orElseThrow().identity();
        }
    }

    @Test
    void longTokenLogsInAndItsExpiryClosesTheConnection() throws IOException {
        String token = "t".repeat(20_000);
        broker.broker()
                .shared(Credentials.class, Credentials::new)
                .setTokenCheck((password, vpn) -> Optional.of(
                                new Grant(ClientIdentity.inServer("till"), Instant.EPOCH, LoginWatch.NONE))
                        .filter(grant -> password.equals(token)));

        assertThat(socket().login("token", token)).isEqualTo(SaslCode.OK);
        awaitClosed(CloseReason.LOGIN_REFUSED);
    }

    @Test
    void theUserNameSelectsAVpn() {
        broker.broker().createVpn(VpnName.of("shop"), VpnSettings.OPEN);

        try (JMSContext context = factory("").createContext("vpn:shop:bob", "secret")) {
            assertThatThrownBy(() -> context.createConsumer(orders))
                    .isInstanceOf(InvalidDestinationRuntimeException.class);
            assertThat(registry.connections()
                            .map(each -> each.vpnName() + " " + each.identity().username()))
                    .containsExactly("shop bob");
        }
    }

    @Test
    void accessRulesApplyToAnOpenConnection() throws IOException {
        JMSContext context = context();
        Topic topic = context.createTopic("prices");
        RawPeer idle = peer();

        disallow(AclProfileAttributes.PUBLISH);
        assertThatThrownBy(() -> context.createProducer().send(topic, "1"))
                .isInstanceOf(JMSSecurityRuntimeException.class);
        disallow(AclProfileAttributes.SUBSCRIBE);
        assertThatThrownBy(() -> context.createConsumer(topic)).isInstanceOf(JMSSecurityRuntimeException.class);
        context.close();
        disallow(AclProfileAttributes.CONNECT);
        assertThat(idle.closeError()).startsWith("amqp:unauthorized-access");
    }

    @Test
    void aSuspendedServerClosesTheSocketWithoutASaslOutcome() throws IOException {
        suspended.set(true);
        assertThatThrownBy(() -> socket().login("alice", "wrong")).isInstanceOf(EOFException.class);
        assertThat(socket().write(AMQPHeader.getAMQPHeader().toArray()).header())
                .isEmpty();

        suspended.set(false);
        assertThat(socket().login("alice", "secret")).isEqualTo(SaslCode.OK);
    }

    @Test
    void stoppingTheListenerNotifiesTheClient() throws IOException {
        RawPeer peer = peer().producer("orders");

        server().close();

        assertThat(peer.closeError()).isEqualTo("amqp:connection:forced The broker is stopping");
        assertThat(registry.listeners()).isEmpty();
    }

    @Test
    void aPortInUseAfterAddingThePortOffsetRaisesAnAlarmAndIsRetried() throws IOException {
        Alarms alarms = broker.broker().shared(Alarms.class, Alarms::new);
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            portOffset = 100;
            set("amqp.port", taken.getLocalPort() - portOffset);
            assertThat(server().listener(Protocol.AMQP)).isEmpty();
            assertThat(alarms.isActive(AlarmCode.LISTENER_DOWN, "default", "amqp"))
                    .isTrue();
        }

        until(() -> server().listener(Protocol.AMQP).isPresent());

        assertThat(alarms.isActive(AlarmCode.LISTENER_DOWN, "default", "amqp")).isFalse();
    }

    @Test
    void aDeviceThatRepeatsAWrongPasswordLocksNobodyOut() throws IOException {
        for (int attempt = 0; attempt < 11; attempt++) {
            assertThat(socket().login("alice", "stale")).isEqualTo(SaslCode.AUTH);
        }

        assertThat(realmFailures).hasValueLessThan(10);
        assertThat(socket().login("alice", "secret")).isEqualTo(SaslCode.OK);
    }

    @Test
    void anAddressThatGuessesPasswordsIsBlockedBeforeTheRealmLocksTheUserOut() throws IOException {
        for (int attempt = 0; attempt < 11; attempt++) {
            assertThat(socket().login("vpn:v" + attempt + ":alice", "guess" + attempt))
                    .isEqualTo(SaslCode.AUTH);
        }

        assertThat(realmFailures).hasValueLessThan(10);
        assertThat(socket().login("alice", "secret")).isEqualTo(SaslCode.AUTH);
        assertThat(socket().login("bob", "secret")).isEqualTo(SaslCode.OK);
    }
}
