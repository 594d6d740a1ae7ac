package io.reprise.broker.it.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SuiteUsers;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Topic;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.JmsQueue;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.Test;

/** Stock Qpid JMS against the EAR. */
@RunAsClient
class AmqpIT extends AmqpSuite {
    @Test
    void sendsReceivesAndReplaysInTransactions() {
        JmsQueue orders = createQueue("amqp.orders");
        SharedBroker.client().createReplayLog("amqp", Map.of("maxSpoolUsage", 10));
        SharedBroker.client().sendToQueue("amqp.orders", "by HTTP");

        try (JMSContext context = factory("amqp", "").createContext(JMSContext.SESSION_TRANSACTED)) {
            context.createProducer().send(orders, "by AMQP");
            context.commit();
            for (String address : List.of("amqp.orders", "amqp.orders?replayFrom=beginning&replayId=audit")) {
                try (JMSConsumer consumer = context.createConsumer(new JmsQueue(address))) {
                    assertThat(List.of(text(consumer), text(consumer))).containsExactly("by HTTP", "by AMQP");
                    context.commit();
                }
            }
        }

        SharedBroker.client().awaitDrained("amqp.orders", WAIT);
    }

    @Test
    void keepsADurableSubscription() {
        try (JMSContext context = factory("amqp", "?jms.clientID=shop").createContext()) {
            Topic prices = context.createTopic("amqp/prices/>");
            context.createDurableConsumer(prices, "audit").close();
            SharedBroker.client().publish("amqp/prices/eu", "42");

            try (JMSConsumer consumer = context.createDurableConsumer(prices, "audit")) {
                assertThat(text(consumer)).isEqualTo("42");
            }
            context.unsubscribe("audit");
        }
    }

    @Test
    void needsAUserWithTheClientRole() {
        JmsConnectionFactory factory = factory("amqp", "");

        assertThatThrownBy(() -> factory.createConnection(USER, "wrong")).isInstanceOf(JMSSecurityException.class);
        assertThatThrownBy(() -> factory.createConnection("monitor", SuiteUsers.password("monitor")))
                .isInstanceOf(JMSSecurityException.class);
        assertThatThrownBy(() -> factory.createConnection(null, null)).isInstanceOf(JMSSecurityException.class);
    }

    @Test
    void anAdministratorSeesAndClosesAConnection() throws Exception {
        double closedBefore = closedByAdministrators();
        try (JMSContext context = factory("amqp", "?jms.clientID=watched").createContext()) {
            CompletableFuture<String> failure = failureOf(context);
            context.createProducer().send(createQueue("amqp.watched"), "a");

            ModelNode connection =
                    monitor("connections?where=clientName==watched").get(0);
            assertThat(Stream.of("protocol", "clientUsername", "clientAddress", "receivedMsgs")
                            .map(field -> connection.get(field).asString()))
                    .containsExactly("amqp", USER, "127.0.0.1", "1");
            await().until(() -> monitor("clients/watched").get("publishedMsgs").asInt() == 1);
            Listeners.http(
                    "PUT",
                    "SEMP/v2/action/msgVpns/default/connections/"
                            + connection.get("connectionId").asLong() + "/disconnect");

            assertThat(failure.get()).contains("Disconnected by an administrator");
        }
        await().untilAsserted(() -> assertThat(closedByAdministrators()).isEqualTo(closedBefore + 1));
    }

    private static double closedByAdministrators() throws Exception {
        String series = "reprise_wire_disconnects_total{protocol=\"amqp\",reason=\"administrator\"} ";
        return Listeners.http("GET", "metrics")
                .lines()
                .filter(line -> line.startsWith(series))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                .sum();
    }

    private static ModelNode monitor(String path) throws Exception {
        return ModelNode.fromJSONString(Listeners.http("GET", "SEMP/v2/monitor/msgVpns/default/" + path))
                .get("data");
    }
}
