package io.reprise.broker.engine.maintenance;

import static io.reprise.broker.engine.vpn.TestVpn.message;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.store.DiskBound;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * With the default settings, disk usage is within its {@link DiskBound} 30 s after the last message, although nothing else is
 * written. Each background task runs at its own interval. The traffic comes as a burst, or with a pause after each message.
 */
class DiskBoundTimingTest {
    private static final String DOCUMENTS = TopicName.QUEUE_PREFIX + "documents";

    private final TestVpn broker = TestVpn.start();

    @BeforeEach
    void createQueues() {
        broker.createQueue("documents");
        broker.createQueue("notes");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2_000})
    void smallMessagesDoNotKeepTheLargeOnesOfTheirTransactionsOnDisk(int pauseMillis) {
        passThrough(10, 1_000_000, pauseMillis, message(TopicName.QUEUE_PREFIX + "notes", "note"));

        assertThat(assertBoundAfterThirtySeconds().neededBytes()).isLessThan(10 * 200);
        assertThat(broker.spooled("notes")).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2_000})
    void theHistoryOfAQuietTopicDoesNotKeepAQueuesTraffic(int pauseMillis) {
        broker.publish("quiet", "hello").orThrow();

        passThrough(30, 100_000, pauseMillis);

        assertThat(assertBoundAfterThirtySeconds().neededBytes()).isBetween(1L, 200L);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2_000})
    void anIdleBrokerKeepsNoConsumedMessage(int pauseMillis) {
        passThrough(6, 2_000_000, pauseMillis);

        assertThat(assertBoundAfterThirtySeconds().neededBytes()).isZero();
    }

    private void passThrough(int documents, int sizeBytes, int pauseMillis, Message... companions) {
        ConsumerSession session = broker.consume("documents");
        String text = "x".repeat(sizeBytes);
        for (int i = 0; i < documents; i++) {
            WorkUnit unit = WorkUnit.publishing(message(DOCUMENTS, text));
            List.of(companions).forEach(unit::publish);
            broker.vpn.commit(unit).orThrow();
            broker.backgroundTasks.runFor(Duration.ofMillis(pauseMillis), broker.clock);
            broker.acknowledge(next(session));
        }
    }

    private DiskBound assertBoundAfterThirtySeconds() {
        broker.backgroundTasks.runFor(Duration.ofSeconds(30), broker.clock);
        broker.awaitIdle();

        DiskBound bound =
                DiskBound.of(broker.rows(), broker.administration.vpn().settings(), broker.clock.millis());
        bound.check();
        return bound;
    }
}
