package io.reprise.broker.engine.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.maintenance.PublisherEvictor;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the limit on the number of publisher ids that the broker remembers for duplicate detection. */
class PublisherLimitTest {
    private TestVpn broker = TestVpn.start(settings -> settings.withMaxPublisherIds(2));

    @BeforeEach
    void createQueue() {
        broker.createQueue("q", "q");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private static Message stamped(String publisher, long sequence) {
        return Message.to(TopicName.of("q"))
                .publisher(new PublisherStamp(publisher, sequence))
                .build();
    }

    private boolean isStored(String publisher, long sequence) {
        long before = broker.spooled("q");
        broker.publish(stamped(publisher, sequence)).orThrow();
        return broker.spooled("q") > before;
    }

    private void useInOrder(String... publishers) {
        for (String publisher : publishers) {
            assertThat(isStored(publisher, 1)).isTrue();
            broker.backgroundTasks.runCheckpoint();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLeastRecentlyUsedIdIsForgottenDurably(boolean checkpointed) {
        useInOrder("a", "b", "c");
        assertThat(isStored("a", 2)).isTrue();

        broker.backgroundTasks.runAll();
        if (checkpointed) {
            broker.checkpointWholeLog();
        }
        broker = broker.restarted();

        assertThat(List.of(isStored("a", 1), isStored("b", 1), isStored("c", 1)))
                .containsExactly(false, true, false);
    }

    @Test
    void theOrderOfUseSurvivesARestart() {
        useInOrder("b", "c", "a");
        broker.checkpointWholeLog();
        broker = broker.restarted();

        broker.backgroundTasks.runAll();

        assertThat(List.of(isStored("a", 1), isStored("b", 1), isStored("c", 1)))
                .containsExactly(false, true, false);
    }

    @Test
    void recoveryKeepsAnIdThatWasUsedAgain() {
        useInOrder("a", "b", "c");
        broker.backgroundTasks.runAll();
        useInOrder("a");

        broker = broker.restarted();

        assertThat(isStored("a", 1)).isFalse();
    }

    @Test
    void anIdThatIsUsedDuringTheEvictionKeepsItsNewSequence() throws Exception {
        useInOrder("a", "b", "c");
        ScriptedStore.Gate gate = broker.holdCommitter();
        PendingOutcome sent = broker.vpn.submit(WorkUnit.publishing(stamped("a", 2)));
        Future<?> eviction =
                broker.inBackground(Executors.callable(new PublisherEvictor(broker.core(), 2)::runOnce, true));
        broker.awaitQueuedOperations(2);

        gate.open();
        sent.await().orThrow();
        eviction.get();

        assertThat(isStored("a", 2)).isFalse();
    }

    @Test
    void allIdsAreKeptByDefault() {
        broker.close();
        broker = TestVpn.start();
        createQueue();
        useInOrder("a", "b", "c");

        broker.backgroundTasks.runAll();

        assertThat(isStored("a", 1)).isFalse();
    }
}
