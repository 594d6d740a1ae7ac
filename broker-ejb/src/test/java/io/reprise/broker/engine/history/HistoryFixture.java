package io.reprise.broker.engine.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.history.MessageEvent;
import io.reprise.broker.model.history.MessageHistory;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A VPN with a message history of 1 MB, and a queue {@code q} on topic {@code t} with a delivery limit of 2. */
abstract class HistoryFixture {

    static final String DMQ = "#DEAD_MSG_QUEUE";

    TestVpn broker = TestVpn.start();

    @BeforeEach
    void keepHistory() {
        configure(Map.of("maxMsgHistoryUsage", 1));
        broker.createQueue("q", TestVpn.queue().with(Map.of("maxRedelivery", 2, "respectTtlEnabled", true)), "t");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    void configure(Map<String, ?> change) {
        broker.administration.changeVpn(broker.administration.vpn().settings().with(change), -1);
    }

    static MessageBuilder order(String correlationId) {
        return Message.to(TopicName.of("t")).correlationId(correlationId).text("x");
    }

    long publish(MessageBuilder message) {
        return broker.publish(message.build()).orThrow().firstMsgId();
    }

    EndpointMessages messages(String queue) {
        return broker.administration.messages(EndpointKind.QUEUE, queue);
    }

    void fail(String queue, String text) {
        try (var flow = broker.bind(queue);
                ConsumerSession session = flow.openSession()) {
            Delivery delivery = TestVpn.next(session);
            if (!text.isEmpty()) {
                delivery.recordFailure(new DeliveryFailure("shop.Offline", text));
            }
            broker.vpn.fail(delivery).await().orThrow();
        }
    }

    void consumeAll(String queue) {
        try (var flow = broker.bind(queue);
                ConsumerSession session = flow.openSession()) {
            assertThat(broker.drain(session)).isNotEmpty();
        }
    }

    List<MessageHistory> find(MessageHistoryQuery query) {
        return broker.administration.messageHistory(query).histories();
    }

    MessageHistory history(String correlationId) {
        List<MessageHistory> found = find(MessageHistoryQuery.correlationId(correlationId));
        assertThat(found).hasSize(1);
        return found.get(0);
    }

    List<String> story(String correlationId) {
        return history(correlationId).events().stream()
                .map(MessageEvent::description)
                .toList();
    }
}
