package io.reprise.broker.engine.maintenance;

import static io.reprise.broker.engine.vpn.TestVpn.message;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.state.CheckpointCopier;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A changed checkpoint row stays dirty until its write is confirmed, whatever the outcome of its batch [LOG.md L15]. */
class L15CheckpointOutcomeTest {
    private static final int BLOCK = 512;

    private TestVpn broker = TestVpn.start(settings -> settings.withPublishTimeout(Duration.ofSeconds(1)));

    @BeforeEach
    void fill() {
        broker.createQueue("q", "q");
        for (int i = 0; i < 10; i++) {
            broker.publish("q", "m" + i).orThrow();
        }
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private void assertNothingIsLostByARestart() {
        for (int i = 0; i < 2 * BLOCK; i++) {
            broker.publish("nobody's", "x").orThrow();
        }
        broker.backgroundTasks.runAll();
        broker.backgroundTasks.runAll();
        assertThat(broker.administration.statistics().tailFromCommitNo()).isGreaterThan(BLOCK);
        broker = broker.restarted();
        assertThat(broker.drain(broker.consume("q"))).hasSize(10);
    }

    /**
     * The commit thread copies the dirty rows into a batch after the task that requested them has timed out. The rows are never
     * written, so they must stay dirty.
     */
    @Test
    void batchCopiedAfterItsCallerTimedOutIsNotLost() throws Exception {
        ScriptedStore.Gate first = broker.holdCommitter();
        PendingOutcome second = broker.vpn.submit(WorkUnit.publishing(message("nobody's", "x")));
        Future<Boolean> checkpoint = broker.inBackground(() -> {
            broker.backgroundTasks.runCheckpoint();
            return true;
        });
        broker.awaitQueuedOperations(2);
        ScriptedStore.Gate copyGate = broker.script.holdAppends();
        first.open();
        copyGate.awaitReached();
        assertThat(checkpoint.get(SOON_SECONDS, TimeUnit.SECONDS)).isTrue();
        broker.script.stopIntercepting();
        copyGate.open();
        broker.awaitCommitter();
        assertThat(second).isNotNull();

        assertNothingIsLostByARestart();
    }

    @Test
    void aBatchThatWasNotWrittenIsWrittenLater() {
        for (InMemoryVpnStore.Fault fault : InMemoryVpnStore.Fault.values()) {
            broker.rows().failNext(InMemoryVpnStore.Call.WRITE_CHECKPOINT, fault);
            broker.backgroundTasks.runAll();
        }

        assertNothingIsLostByARestart();
    }

    @Test
    void anIdleCommitThreadIsNotAskedAgainUntilItHasWorked() {
        broker.backgroundTasks.runCheckpoint();
        broker.backgroundTasks.runCheckpoint();
        long steps = broker.core().committerSteps();

        broker.backgroundTasks.runCheckpoint();
        assertThat(broker.core().committerSteps()).isEqualTo(steps);

        broker.acknowledge(TestVpn.next(broker.consume("q")));
        assertThat(pendingRows()).isPositive();
        broker.backgroundTasks.runCheckpoint();
        assertThat(pendingRows()).isZero();
    }

    private int pendingRows() {
        return broker.core().callOnCommitter(state -> new CheckpointCopier("default", state).pendingRows());
    }

    @Test
    void rowsChangedAfterACheckpointBecomeDirtyAgain() {
        broker.backgroundTasks.runAll();
        broker.acknowledge(TestVpn.next(broker.consume("q")));
        broker.publish("q", "one more").orThrow();

        assertNothingIsLostByARestart();
    }
}
