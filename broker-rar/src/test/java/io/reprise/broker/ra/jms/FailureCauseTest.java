package io.reprise.broker.ra.jms;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSException;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailureCauseTest extends ClientFixture {
    @BeforeEach
    void allowOneDelivery() throws JMSException {
        var administration = broker.administration("default");
        var settings = administration.endpoint(QUEUE, "orders").orElseThrow().settings();
        administration.changeEndpoint(QUEUE, "orders", settings.with(Map.of("maxRedelivery", 1)), -1);
        put("tea", "juice");
    }

    private List<String> causes(int count) {
        var dead = broker.administration("default").messages(QUEUE, "#DEAD_MSG_QUEUE");
        await().until(() -> dead.count() == count);
        return dead.after(0, count).stream()
                .map(message -> message.lastFailure().orElseThrow().summary())
                .toList();
    }

    @Test
    void recordsWhatAListenerThrowsForEachMessage() throws JMSException {
        AtomicInteger calls = new AtomicInteger();
        MessageListener listener = message -> {
            throw new IllegalStateException("call " + calls.incrementAndGet());
        };
        var consumer = session(Session.AUTO_ACKNOWLEDGE).createConsumer(orders);

        consumer.setMessageListener(listener);

        assertThat(causes(2))
                .containsExactly("java.lang.IllegalStateException: call 1", "java.lang.IllegalStateException: call 2");
        assertThat(consumer.getMessageListener()).isSameAs(listener);
    }

    @ParameterizedTest
    @ValueSource(strings = {"had its transaction rolled back", "recovered its session", "was closed"})
    void saysHowAReceiverEndedTheDelivery(String ending) throws JMSException {
        Session session =
                session(ending.contains("transaction") ? Session.SESSION_TRANSACTED : Session.CLIENT_ACKNOWLEDGE);
        receive(session.createConsumer(orders));

        switch (ending) {
            case "was closed" -> session.close();
            case "recovered its session" -> session.recover();
            default -> session.rollback();
        }

        assertThat(causes(1).get(0)).matches("Client '.+' " + ending + ".*");
    }
}
