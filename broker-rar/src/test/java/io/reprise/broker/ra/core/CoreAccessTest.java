package io.reprise.broker.ra.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.access.AclProfileAttributes;
import io.reprise.broker.model.access.DefaultAction;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.VpnName;
import io.reprise.broker.ra.artemis.Rights.Right;
import io.reprise.broker.ra.artemis.SecuritySettings;
import jakarta.jms.Connection;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.ICoreMessage;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.core.client.impl.ClientSessionInternal;
import org.apache.activemq.artemis.core.message.impl.CoreMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.ActiveMQSessionContext;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionSendLargeMessage;
import org.apache.activemq.artemis.jms.client.ActiveMQQueue;
import org.apache.activemq.artemis.jms.client.ActiveMQTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the login, access rules, Artemis's security settings, limits and malformed input. */
final class CoreAccessTest extends CoreFixture {
    private final Topic news = new ActiveMQTopic("news");

    private void disallow(Attribute<DefaultAction> action) {
        AttributeValues rules = AclProfileAttributes.ALL
                .defaults()
                .with(AclProfileAttributes.CONNECT, DefaultAction.ALLOW)
                .with(action, DefaultAction.DISALLOW);
        broker.administration().objects().change(ObjectName.of(ObjectKind.ACL_PROFILE, "default"), rules, -1);
    }

    private static void assertDenied(Runnable action) {
        assertThatThrownBy(action::run).isInstanceOf(JMSSecurityRuntimeException.class);
    }

    @ParameterizedTest
    @CsvSource({"alice,wrong", ",", "vpn:missing:alice,secret", "guest,secret"})
    void refusesBadCredentials(String user, String password) {
        assertThatThrownBy(() -> factory("").createConnection(user, password)).isInstanceOf(JMSSecurityException.class);
        awaitClosed(CloseReason.LOGIN_REFUSED);
    }

    @Test
    void theUserNameSelectsAVpnAndAnonymousClientsGetTheConfiguredOne() throws JMSException {
        set("anonymousUsername", "nobody");
        broker.broker().createVpn(VpnName.of("shop"), VpnSettings.OPEN);
        closedLater(factory("").createConnection(null, null));

        assertThatThrownBy(() -> contextOf("vpn:shop:bob").createConsumer(orders))
                .isInstanceOf(InvalidDestinationRuntimeException.class);
        assertThat(registry.connections()
                        .map(each -> each.vpnName() + " " + each.identity().username()))
                .containsExactly("default nobody", "shop bob");
    }

    @Test
    void aSuspendedServerIsUnavailableEvenToAWrongPassword() {
        suspended.set(true);

        assertThatThrownBy(() -> factory("").createConnection("alice", "wrong"))
                .rootCause()
                .hasMessageContaining("suspended");
    }

    @Test
    void accessRulesApplyToAnOpenConnection() {
        Queue sendOnly = createQueue("private", Map.of("permission", "no-access"));
        JMSContext context = context();
        context.createProducer().send(news, "allowed").send(sendOnly, "allowed");
        assertDenied(() -> context.createConsumer(sendOnly));

        disallow(AclProfileAttributes.PUBLISH);
        assertDenied(() -> context.createProducer().send(news, "1"));
        disallow(AclProfileAttributes.SUBSCRIBE);
        assertDenied(() -> context.createConsumer(news));
        disallow(AclProfileAttributes.CONNECT);
        awaitClosed(CloseReason.LOGIN_REFUSED);
    }

    @Test
    void aGuestMayDoWhatTheMostSpecificSecuritySettingAllows() {
        securitySettings = new SecuritySettings(Map.of(
                "#", Map.of("guest", EnumSet.of(Right.SEND, Right.CONSUME, Right.CREATE_NON_DURABLE_QUEUE)),
                "jms.*.pay.#", Map.of("guest", EnumSet.of(Right.SEND), "clerk", EnumSet.of(Right.CONSUME)),
                "jms.queue.pay.*", Map.of()));
        Queue pay = createQueue("pay", Map.of());
        createQueue("pay.out", Map.of());
        broker.broker().createVpn(VpnName.of("shop"), VpnSettings.OPEN);
        JMSContext guest = contextOf("guest");
        guest.setClientID("g");

        guest.createProducer().send(orders, "a").send(pay, "b").send(guest.createTemporaryQueue(), "c");
        assertThat(text(guest.createConsumer(orders))).isEqualTo("a");
        guest.createConsumer(news);

        assertDenied(() -> guest.createConsumer(pay));
        assertDenied(() -> guest.createConsumer(new ActiveMQQueue("pay")));
        assertDenied(() -> guest.createConsumer(new ActiveMQTopic("pay.in")));
        assertDenied(() -> guest.createConsumer(new ActiveMQTopic(">")));
        assertDenied(() -> guest.createProducer().send(new ActiveMQQueue("pay.out"), "x"));
        assertDenied(() -> guest.createProducer().send(new ActiveMQTopic("#P2P/QUE/pay.out"), "x"));
        assertDenied(() -> guest.createDurableConsumer(news, "all"));
        assertDenied(() -> contextOf("vpn:shop:guest"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"replayFrom=beginning&replayId=r", "history=5", "topicDelivery=direct", "epoch=1&seq=1"})
    void aGuestCannotAskForEarlierMessages(String options) {
        securitySettings = new SecuritySettings(Map.of("#", Map.of("guest", EnumSet.allOf(Right.class))));
        createQueue("audit", Map.of("accessType", "exclusive"));
        JMSContext guest = contextOf("guest");
        guest.setClientID("g");

        assertDenied(() -> guest.createConsumer(guest.createTopic("news;" + options)));
        assertDenied(() -> guest.createDurableConsumer(guest.createTopic("news;" + options), "all"));
        assertDenied(() -> guest.createConsumer(guest.createQueue("audit;replayFrom=beginning&replayId=r")));

        assertThat(broker.administration().endpoint(EndpointKind.TOPIC_ENDPOINT, "g.all"))
                .isEmpty();
        JMSConsumer live = guest.createConsumer(new ActiveMQTopic("news;snapshot=false"));
        context().createProducer().send(news, "new");
        assertThat(text(live)).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDurableSubscriptionIsPrivateToItsUser(boolean shared) {
        BiFunction<JMSContext, Topic, JMSConsumer> subscribe = (context, topic) -> shared
                ? context.createSharedDurableConsumer(topic, "all")
                : context.createDurableConsumer(topic, "all");
        try (JMSContext ann = withClientId("ann")) {
            subscribe.apply(ann, news).close();
            ann.createProducer().send(news, "private");
        }

        try (JMSContext bob = withClientId("bob")) {
            assertDenied(() -> subscribe.apply(bob, news).close());
            assertDenied(() -> subscribe.apply(bob, new ActiveMQTopic("sport")).close());
            assertDenied(() -> bob.unsubscribe("all"));
            assertThatThrownBy(() -> coreSession(bob).createConsumer("id.all")).hasMessageContaining("access-denied");
        }

        assertThat(text(subscribe.apply(withClientId("ann"), news))).isEqualTo("private");
    }

    @Test
    void aSubscriptionThatIsOpenToOthersKeepsItsMessagesAndItsUsers() {
        broker.administration()
                .createEndpoint(
                        EndpointKind.TOPIC_ENDPOINT,
                        "id.all",
                        EndpointSettings.standard(EndpointKind.TOPIC_ENDPOINT).with(Map.of("owner", "ann")),
                        List.of(TopicFilter.of("news")));
        context().createProducer().send(news, "for ann").send(news, "for bob");

        for (String user : List.of("ann", "bob")) {
            try (JMSContext context = withClientId(user)) {
                assertThat(text(context.createDurableConsumer(news, "all"))).isEqualTo("for " + user);
            }
        }
    }

    private JMSContext withClientId(String user) {
        JMSContext context = contextOf(user);
        context.setClientID("id");
        return context;
    }

    @Test
    void limitsSessionsConsumersAndEndpoints() throws JMSException {
        set("maxLinks", 3);
        set("maxEndpointsPerUser", 1);
        Connection connection = closedLater(factory("").createConnection());
        Session session = connection.createSession();
        connection.createSession();
        session.createConsumer(news);

        assertThatThrownBy(connection::createSession).hasMessageContaining("3 sessions");
        assertThatThrownBy(session::createTemporaryQueue).hasMessageContaining("maxEndpointsPerUser");
        session.createTemporaryTopic();
        assertThatThrownBy(session::createTemporaryTopic).hasMessageContaining("1 temporary destinations");
        session.createConsumer(orders);
        session.createConsumer(orders);
        assertThatThrownBy(() -> session.createConsumer(orders)).hasMessageContaining("3 consumers");
    }

    @Test
    void aTransactionThatExceedsTheBufferBudgetEndsItsConnection() {
        set("bufferSize", 1);
        JMSContext context = context("&callTimeout=5000", JMSContext.SESSION_TRANSACTED);

        assertThatThrownBy(() -> {
                    IntStream.range(0, 30).forEach(i -> context.createProducer().send(orders, new byte[50_000]));
                    context.commit();
                })
                .isInstanceOf(JMSRuntimeException.class);

        awaitClosed(CloseReason.LIMIT_EXCEEDED);
        assertThat(statistics("orders").spooledMsgCount()).isZero();
    }

    @Test
    void theHeadersOfAnUnfinishedLargeMessageCountAgainstTheBufferBudget() {
        set("bufferSize", 1);
        JMSContext context = context("&callTimeout=5000", JMSContext.AUTO_ACKNOWLEDGE);
        CoreMessage headers = new CoreMessage(0, 16);
        headers.putBytesProperty("padding", new byte[400_000]);

        for (ClientSession session : Stream.generate(
                        () -> coreSession(closedLater(context.createContext(JMSContext.AUTO_ACKNOWLEDGE))))
                .limit(3)
                .toList()) {
            ((ActiveMQSessionContext) ((ClientSessionInternal) session).getSessionContext())
                    .getSessionChannel()
                    .send(new SessionSendLargeMessage(headers));
        }

        awaitClosed(CloseReason.LIMIT_EXCEEDED);
    }

    /** Another protocol, an unknown type, a commit before the login, a query of 1 MiB, and a chunk and an Xid that announce 2 GB. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "414d515003010000",
                "000000097f0000000000000001",
                "000000092b000000000000000a",
                "0010000031000000000000000a",
                "0000000d49000000000000000a7ffffff0",
                "0000001133000000000000000a000000017ffffff0"
            })
    void disconnectsOnMalformedInput(String hex) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port())) {
            socket.getOutputStream().write(HexFormat.of().parseHex(hex));

            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
        awaitClosed(CloseReason.PROTOCOL_ERROR);
    }

    @Test
    void refusesAMapThatAnnouncesMoreThanItHolds() throws Exception {
        ClientSession session = coreSession(context());
        var message = session.createMessage(ICoreMessage.MAP_TYPE, true);
        message.getBodyBuffer().writeBytes(HexFormat.of().parseHex("017ffffff0"));

        assertThatThrownBy(() -> session.createProducer("orders").send(message)).hasMessageContaining("parse-error");
    }

    @Test
    void disconnectsAClientThatMissesItsHeartbeats() {
        context("&connectionTTL=200&clientFailureCheckPeriod=60000&callTimeout=5000", JMSContext.AUTO_ACKNOWLEDGE);

        awaitClosed(CloseReason.TIMEOUT);
        assertThat(registry.traffic(Protocol.CORE).receivedBytes().sum()).isPositive();
    }
}
