package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The slow cases: a consumer that outlives its test, and a test that exceeds the journal. */
@Tag("system")
@RepriseTest(definitions = "junit/shop.json")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KitLimitsTest {
    private final TestBroker broker;
    private final Deque<JMSContext> openForTheClass = new ArrayDeque<>();

    KitLimitsTest(TestBroker broker, ConnectionFactory factory) {
        this.broker = broker;
        openForTheClass.add(factory.createContext(JMSContext.SESSION_TRANSACTED));
        openForTheClass.add(factory.createContext(JMSContext.SESSION_TRANSACTED));
    }

    @RepeatedTest(2)
    void messageThatAConsumerNeverSettlesIsGoneInTheNextTest() {
        broker.assertNothingLeft(Duration.ZERO);
        broker.sendToQueue("orders", "held");

        JMSContext context = openForTheClass.remove();

        assertThat(context.createConsumer(context.createQueue("orders")).receiveBody(String.class, 20_000))
                .isEqualTo("held");
    }

    @Test
    void assertionIsRefusedWhenTheJournalIsIncomplete() {
        String megabyte = "x".repeat(1_000_000);
        for (int sent = 0; sent < 65; sent++) {
            broker.publish("news", megabyte);
        }

        assertThatThrownBy(() -> broker.assertThatMessage().wasPublishedTo("news"))
                .hasMessageContaining("exceed what the broker records");
    }
}
