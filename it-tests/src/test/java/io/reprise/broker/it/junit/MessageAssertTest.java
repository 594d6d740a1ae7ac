package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.vpn.Broker;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MessageAssertTest extends KitFixture {

    @Test
    void deadLetteredMessageIsNeitherConsumedNorGone() {
        broker.sendToQueue("orders", "1");
        for (int attempt = 0; attempt < 3; attempt++) {
            failOnce("1");
            broker.advance(HOUR);
        }

        now().on("orders").wasAttempted(3).wasDeadLettered(DeathReason.REDELIVERY);
        assertThatThrownBy(now()::wasConsumed).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> now().wasDeadLettered(DeathReason.TTL)).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> broker.assertNothingLeft(Duration.ZERO)).hasMessageContaining("#DEAD_MSG_QUEUE");
    }

    @Test
    void failureShowsTheHistoryAndTheCondition(Broker api) {
        broker.sendToQueue("orders", "1");
        failOnce("1");
        broker.advance(Duration.ofDays(30));
        VpnAdministration vpn = api.administration("default");
        EndpointSettings settings =
                vpn.endpoint(EndpointKind.QUEUE, "orders").orElseThrow().settings();
        vpn.changeEndpoint(EndpointKind.QUEUE, "orders", settings.with(Map.of("egressEnabled", false)), -1);

        assertThatThrownBy(now().withBody("1").on("orders")::wasConsumed)
                .hasMessageContainingAll(
                        "Expected a message with the body '1' on 'orders' to be consumed",
                        "Failed on queue 'orders' in attempt 1",
                        "The queue 'orders' (messages: 1, consumers: 0) has the condition disabled");
    }

    @Test
    void failureNamesAMissingQueueAndShowsOtherMessages() {
        broker.sendToQueue("orders", "1");

        assertThatThrownBy(now().withBody("2").on("ordres")::wasConsumed)
                .hasMessageContainingAll("No message has that content", "Body '1'", "'ordres' does not exist");
    }

    @Test
    void seesDirectAndLargePublicationsButNoRolledBackOne() {
        String large = "x".repeat(400_000);
        JMSContext transacted = factory.createContext(JMSContext.SESSION_TRANSACTED);
        transacted.createProducer().send(context.createTopic("news/a"), "rolled back");
        transacted.rollback();

        broker.publish("news/b", large);
        context.createProducer()
                .setProperty("JMS_Reprise_DeliveryMode", "DIRECT")
                .send(context.createTopic("news/c"), "direct");

        now().wasPublishedTo("news/>", 2).withBody(large).wasPublishedTo("news/b");
        assertThatThrownBy(() -> now().wasPublishedTo("news/a")).isInstanceOf(AssertionError.class);
    }

    @Test
    void selectsByPropertyAndCorrelationId() {
        broker.sendToQueue("orders", "1", Map.of("items", 5L));
        broker.sendToQueue("orders", "2", Map.of("items", "5"));
        context.createProducer().setJMSCorrelationID("web-3").send(orders, "3");

        assertThat(now().withProperty("items", 5).bodies()).containsExactly("1");
        assertThat(now().withCorrelationId("web-3").bodies()).containsExactly("3");
        assertThatThrownBy(() -> broker.sendToQueue("orders", "4", Map.of("when", HOUR)))
                .hasMessageContaining("Property when");
    }
}
