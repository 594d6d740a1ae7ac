package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;

/** The queue {@code orders} allows three deliveries an hour apart, snapshots last an hour, and there is a replay log. */
@RepriseTest(definitions = "junit/shop.json")
@SuppressWarnings("NullAway.Init") // injected
abstract class KitFixture {
    static final Duration HOUR = Duration.ofHours(1);
    static final Duration ALMOST_AN_HOUR = Duration.ofMinutes(55);
    static final long TIMEOUT_MILLIS = 20_000;

    @Injected
    TestBroker broker;

    @Injected
    ConnectionFactory factory;

    JMSContext context;
    Queue orders;

    @BeforeEach
    void connect() {
        context = factory.createContext();
        orders = context.createQueue("orders");
    }

    /** Begins an assertion that does not wait. */
    MessageAssert now() {
        return broker.assertThatMessage().within(Duration.ZERO);
    }

    /** Receives the next order in a transaction of its own, and leaves that open. */
    JMSContext receiveInTransaction(String expected) {
        JMSContext transacted = factory.createContext(JMSContext.SESSION_TRANSACTED);
        assertThat(transacted.createConsumer(orders).receiveBody(String.class, TIMEOUT_MILLIS))
                .isEqualTo(expected);
        return transacted;
    }

    void failOnce(String expected) {
        try (JMSContext transacted = receiveInTransaction(expected)) {
            transacted.rollback();
        }
    }

    /** Returns the next order if one is available now. */
    @Nullable
    String poll() {
        try (JMSConsumer consumer = context.createConsumer(orders)) {
            return consumer.receiveBodyNoWait(String.class);
        }
    }
}
