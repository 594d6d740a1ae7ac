package io.reprise.broker.engine.maintenance;

import static io.reprise.broker.engine.vpn.TestVpn.message;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the cleanup of log entries (one row per commit). Unneeded entries are deleted, those that are mostly unneeded bytes are
 * rewritten in place, and all others stay unchanged [LOG.md L15, L16].
 */
class L16CompactionTest {
    /** The number of entries in a block of the log's index. A checkpoint contains whole blocks. */
    private static final int BLOCK = 512;

    private TestVpn broker =
            TestVpn.start(settings -> settings.withCacheBytes(0)).withoutHistory();

    @AfterEach
    void close() {
        broker.close();
    }

    private void writeBlockAndRunTasks() {
        for (int i = 0; i < BLOCK; i++) {
            broker.publish("nobody's", "x").orThrow();
        }
        broker.backgroundTasks.runAll();
        broker.backgroundTasks.runAll();
    }

    /** Writes one entry with forty messages, acknowledges all but two, and returns its commit number. */
    private long writeMostlyConsumedEntry() {
        broker.createQueue("q", "q");
        ScriptedStore.Gate gate = broker.holdCommitter();
        List<PendingOutcome> pending = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            pending.add(broker.vpn.submit(WorkUnit.publishing(message("q", i + "x".repeat(2_000)))));
        }
        gate.open();
        pending.forEach(each -> each.await().orThrow());
        long commitNo = broker.lastCommitNo();
        try (ConsumerFlow flow = broker.bind("q")) {
            ConsumerSession session = flow.openSession();
            List<Delivery> kept = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                Delivery delivery = next(session);
                if (i == 3 || i == 30) {
                    kept.add(delivery);
                } else {
                    broker.acknowledge(delivery);
                }
            }
            kept.forEach(each -> session.apply(each, DeliveryAction.RELEASE));
        }
        return commitNo;
    }

    private LogEntry entry(long commitNo) {
        return broker.rows().log().stream()
                .filter(entry -> entry.commitNo() == commitNo)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void rewriteKeepsCommitNumberNonceAndRemainingMessages() {
        long commitNo = writeMostlyConsumedEntry();
        LogEntry before = entry(commitNo);
        writeBlockAndRunTasks();

        LogEntry after = entry(commitNo);

        assertThat(after.nonce()).isEqualTo(before.nonce());
        assertThat(after.epoch()).isEqualTo(before.epoch());
        assertThat(after.bodyBytes()).isLessThan(before.bodyBytes() / 4);
        broker = broker.restarted();
        List<String> texts = broker.drain(broker.consume("q"));
        assertThat(texts).hasSize(2);
        assertThat(texts.get(0)).startsWith("3x");
        assertThat(texts.get(1)).startsWith("30x");
        assertThat(broker.queueStatistics("q").spooledBytes()).isZero();
    }

    @Test
    void rewriteWithAnUnknownOutcomeLosesNoMessage() {
        for (InMemoryVpnStore.Fault fault : InMemoryVpnStore.Fault.values()) {
            broker.close();
            broker = TestVpn.start(settings -> settings.withCacheBytes(0)).withoutHistory();
            writeMostlyConsumedEntry();
            broker.rows().failNext(InMemoryVpnStore.Call.REWRITE_ENTRY, fault);
            writeBlockAndRunTasks();
            writeBlockAndRunTasks();

            assertThat(broker.drain(broker.consume("q"))).hasSize(2);
        }
    }

    @Test
    void unneededEntriesAreDeletedAndThoseWithMessagesRemain() {
        broker.createQueue("q", "q");
        broker.publish("q", "stays");
        long first = broker.rows().log().get(0).commitNo();
        writeBlockAndRunTasks();
        writeBlockAndRunTasks();

        List<LogEntry> log = broker.rows().log();

        assertThat(log).hasSizeLessThan(BLOCK + 10);
        assertThat(log.get(0).commitNo())
                .as("the opening entry is never deleted")
                .isEqualTo(first);
        broker = broker.restarted();
        assertThat(broker.drain(broker.consume("q"))).containsExactly("stays");
    }

    @Test
    void deletionWithAnUnknownOutcomeIsRetried() {
        for (InMemoryVpnStore.Fault fault : InMemoryVpnStore.Fault.values()) {
            broker.rows().failNext(InMemoryVpnStore.Call.DELETE_ENTRIES, fault);
            writeBlockAndRunTasks();
            writeBlockAndRunTasks();

            assertThat(broker.rows().log()).hasSizeLessThan(BLOCK + 10);
        }
    }

    /** A large body is uploaded to separate rows, which must stay exactly as long as its entry needs them [LOG.md L4]. */
    @Test
    void uploadIsDeletedWithItsEntry() {
        broker.createQueue("q", "q");
        broker.publish("q", "x".repeat(400_000));
        assertThat(broker.script.uploads()).isEqualTo(1);
        writeBlockAndRunTasks();
        writeBlockAndRunTasks();
        assertThat(broker.script.uploads()).isEqualTo(1);

        broker.acknowledge(next(broker.consume("q")));
        writeBlockAndRunTasks();
        writeBlockAndRunTasks();

        assertThat(broker.script.uploads()).isZero();
    }

    /** Compaction removes the last reference to such an upload, so nothing else would ever delete it. */
    @Test
    void compactionDeletesTheUploadsOfConsumedMessages() {
        broker.createQueue("q", "q");
        ScriptedStore.Gate gate = broker.holdCommitter();
        List<PendingOutcome> pending = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            pending.add(broker.vpn.submit(WorkUnit.publishing(message("q", i + "x".repeat(2_000)))));
        }
        pending.add(broker.vpn.submit(WorkUnit.publishing(message("q", "x".repeat(400_000)))));
        gate.open();
        pending.forEach(each -> each.await().orThrow());
        ConsumerSession session = broker.consume("q");
        Delivery kept = next(session);
        broker.drain(session);
        writeBlockAndRunTasks();
        writeBlockAndRunTasks();

        assertThat(broker.script.uploads()).isZero();
        session.apply(kept, DeliveryAction.RELEASE);
        assertThat(TestVpn.text(next(session))).startsWith("0x");
    }

    /** A large body is uploaded before its commit, so after a rejection no entry refers to it [LOG.md L4]. */
    @Test
    void uploadOfARejectedPublishIsDeletedImmediately() {
        broker.createQueue("small", queue().with(EndpointAttributes.MAX_MSG_SIZE, 10L), "q");
        broker.createQueue("out", "out");

        broker.publish("q", "x".repeat(400_000));
        Awaitility.await().until(() -> broker.script.uploads() == 0);

        var branch = new BranchId(1, new byte[] {1}, new byte[] {1});
        Message large =
                Message.to(TopicName.of("out")).text("x".repeat(400_000)).build();
        broker.vpn.prepare(branch, WorkUnit.publishing(large)).orThrow();
        broker.rows().refuseNextAppend("disk full");
        assertThat(broker.vpn.commitPrepared(branch)).isInstanceOf(CommitOutcome.Rejected.class);
        Awaitility.await().until(() -> broker.script.uploads() == 1);
    }
}
