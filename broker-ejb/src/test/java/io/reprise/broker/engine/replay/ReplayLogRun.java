package io.reprise.broker.engine.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogFixture;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * One seeded random run of {@link ReplayLogModelTest}, which compares a replay log with a list of its expected contents. An entry
 * is the database row of one commit, which can hold many messages.
 */
final class ReplayLogRun {
    private static final int LARGEST_BYTES = 150_000;
    private static final List<String> TOPICS = List.of("in/a", "in/b", "out/a", "in/unwanted");

    private final long seed;
    private final Random random;
    private final List<String> events = new ArrayList<>();
    private TestVpn broker = TestVpn.start(settings -> settings.withCacheBytes(0));
    /** The expected contents of the log, oldest first. */
    private final List<Expected> expected = new ArrayList<>();

    private final Map<BranchId, List<Integer>> prepared = new LinkedHashMap<>();
    private long quotaBytes = ReplayLogFixture.MB;
    private boolean filtered;
    private boolean ingressEnabled = true;
    private long seenCommitNo;
    private int branches;

    private record Expected(long commitNo, long msgId, int sizeBytes, long timeMillis) {}

    private ReplayLogRun(long seed) {
        this.seed = seed;
        this.random = new Random(seed);
    }

    static void run(long seed, int steps) {
        new ReplayLogRun(seed).run(steps);
    }

    private void run(int steps) {
        try {
            new ReplayLogFixture(broker).create(1);
            broker.createQueue("q", "in/>");
            updateModel();
            for (int i = 0; i < steps; i++) {
                step();
            }
            restart();
            check();
        } catch (AssertionError | RuntimeException e) {
            int from = Math.max(0, events.size() - 30);
            throw new AssertionError(
                    "seed " + seed + ", lately:\n  " + String.join("\n  ", events.subList(from, events.size())), e);
        } finally {
            broker.close();
        }
    }

    private void step() {
        broker.clock.advance(Duration.ofMillis(random.nextInt(3)));
        switch (random.nextInt(22)) {
            case 0, 1, 2, 3, 4, 5 -> publish();
            case 6, 7, 8 -> publishTogether();
            case 9 -> prepare();
            case 10 -> completeBranch();
            case 11 -> trimBefore();
            case 12 -> trimOlder();
            case 13 -> changeQuota();
            case 14 -> changeFilter();
            case 15 -> acknowledge();
            case 16, 17 -> {
                trace("duties");
                broker.backgroundTasks.runAll();
            }
            case 18 -> restart();
            case 19, 20 -> publishMany();
            default -> forceRecovery();
        }
        check();
    }

    private Message message() {
        int size = 20 + (int) (random.nextDouble() * random.nextDouble() * LARGEST_BYTES);
        return Message.to(TopicName.of(TOPICS.get(random.nextInt(TOPICS.size()))))
                .bytes(new byte[size])
                .build();
    }

    private boolean isLogged(String topic) {
        return ingressEnabled && (!filtered || topic.startsWith("in/") && !topic.endsWith("unwanted"));
    }

    private void publish() {
        Message message = message();
        trace("publish %d B to %s", message.sizeBytes(), message.topic());
        assertThat(broker.publish(message)).isInstanceOf(Stored.class);
        updateModel();
    }

    /** Publishes several messages in one entry. */
    private void publishTogether() {
        ScriptedStore.Gate gate = broker.script.holdAppends();
        PendingOutcome first = broker.vpn.submit(WorkUnit.publishing(message()));
        gate.awaitReached();
        List<PendingOutcome> pending = new ArrayList<>(List.of(first));
        for (int i = random.nextInt(8); i >= 0; i--) {
            pending.add(broker.vpn.submit(WorkUnit.publishing(message())));
        }
        broker.script.stopIntercepting();
        gate.open();
        trace("publish %d together", pending.size());
        pending.forEach(each -> assertThat(each.await()).isInstanceOf(Stored.class));
        updateModel();
    }

    /**
     * Publishes enough entries to help fill a block of the engine's index of entries, so that earlier entries can be compacted
     * and deleted.
     */
    private void publishMany() {
        trace("publish many");
        for (int i = 0; i < 260; i++) {
            assertThat(broker.publish("out/a", "x")).isInstanceOf(Stored.class);
        }
        updateModel();
    }

    private void prepare() {
        if (prepared.size() == 2) {
            return;
        }
        Message first = message();
        Message second = message();
        BranchId branch = new BranchId(1, new byte[] {(byte) ++branches}, new byte[0]);
        trace("prepare %d + %d B", first.sizeBytes(), second.sizeBytes());
        assertThat(broker.vpn.prepare(branch, new WorkUnit().publish(first).publish(second)))
                .isInstanceOf(Stored.class);
        List<Integer> sizes = new ArrayList<>();
        for (Message message : List.of(first, second)) {
            if (isLogged(message.topic().text())) {
                sizes.add(message.sizeBytes());
            }
        }
        prepared.put(branch, sizes);
        trimModel();
        updateModel();
    }

    private void completeBranch() {
        if (prepared.isEmpty()) {
            return;
        }
        BranchId branch = List.copyOf(prepared.keySet()).get(random.nextInt(prepared.size()));
        prepared.remove(branch);
        boolean commit = random.nextBoolean();
        trace(commit ? "commit" : "roll back");
        CommitOutcome outcome = commit ? broker.vpn.commitPrepared(branch) : broker.vpn.rollbackPrepared(branch);
        assertThat(outcome).isInstanceOf(Stored.class);
        updateModel();
    }

    private void trimBefore() {
        if (expected.isEmpty()) {
            return;
        }
        long msgId = expected.get(random.nextInt(expected.size())).msgId() + random.nextInt(2);
        trace("trim before %d", msgId);
        long trimmed =
                broker.administration.replayLog().trimBefore(new ReplicationGroupMsgId(broker.originBits(), msgId));
        int before = expected.size();
        expected.removeIf(each -> each.msgId() < msgId);
        assertThat(trimmed).as("trimmed").isEqualTo(before - expected.size());
        updateModel();
    }

    private void trimOlder() {
        if (expected.isEmpty()) {
            return;
        }
        long time = expected.get(random.nextInt(1 + expected.size() / 3)).timeMillis() + random.nextInt(2);
        trace("trim older than %d", time);
        long trimmed = broker.administration.replayLog().trimOlderThan(Instant.ofEpochMilli(time));
        int before = expected.size();
        expected.removeIf(each -> each.timeMillis() < time);
        assertThat(trimmed).as("trimmed").isEqualTo(before - expected.size());
        updateModel();
    }

    private void changeQuota() {
        long quotaMb = 1 + random.nextInt(3);
        trace("quota %d MB", quotaMb);
        quotaBytes = quotaMb * ReplayLogFixture.MB;
        new ReplayLogFixture(broker).change(ReplayLogAttributes.MAX_SPOOL_USAGE, quotaMb);
        trimModel();
        updateModel();
    }

    private void changeFilter() {
        if (!filtered) {
            new ReplayLogFixture(broker).filter("in/>", "!*/unwanted");
            filtered = true;
        } else {
            ingressEnabled = !ingressEnabled;
            new ReplayLogFixture(broker).change(ReplayLogAttributes.INGRESS_ENABLED, ingressEnabled);
        }
        trace("filtered %s, ingress %s", filtered, ingressEnabled);
        updateModel();
    }

    private void acknowledge() {
        trace("acknowledge all on the queue");
        broker.drain(broker.consume("q"));
        updateModel();
    }

    private void restart() {
        trace("restart");
        if (random.nextBoolean()) {
            broker.backgroundTasks.runAll();
        }
        broker = broker.restarted();
        updateModel();
    }

    /**
     * Loses the answer to a stored entry, which forces a recovery. The publisher's outcome is unknown, but the message
     * is stored.
     */
    private void forceRecovery() {
        trace("rebuild");
        broker.script.interceptNextAppend(ScriptedStore.Script.THROW_AFTER_STORING);
        assertThat(broker.publish(message())).isInstanceOf(CommitOutcome.Unknown.class);
        broker.awaitServing();
        updateModel();
    }

    /** Adds the messages of new entries to the model, and trims the model accordingly. */
    private void updateModel() {
        broker.awaitCommitter();
        for (LogEntry entry : broker.rows().log()) {
            if (entry.commitNo() > seenCommitNo) {
                seenCommitNo = entry.commitNo();
                applyEntry(seenCommitNo, EntryCodec.decode(entry.head()));
            }
        }
    }

    private void applyEntry(long commitNo, EntryHead head) {
        List<Expected> logged = new ArrayList<>();
        for (MessageSlot slot : head.messages()) {
            if (slot.logged()) {
                logged.add(new Expected(commitNo, slot.msgId(), slot.sizeBytes(), slot.spooledTimeMillis()));
            }
        }
        expected.addAll(logged);
        if (!logged.isEmpty()) {
            trimModel(commitNo);
        }
        assertThat(usage()).as("usage after entry %d", commitNo).isLessThanOrEqualTo(quotaBytes);
    }

    private void trimModel() {
        trimModel(Long.MAX_VALUE);
    }

    /**
     * Removes the oldest whole entries before {@code beforeCommitNo}, until the remaining and the prepared messages fit
     * in nine tenths of the quota.
     */
    private void trimModel(long beforeCommitNo) {
        long reserved = prepared.values().stream()
                .flatMap(List::stream)
                .mapToLong(Integer::longValue)
                .sum();
        while (usage() + reserved > quotaBytes / 10 * 9
                && !expected.isEmpty()
                && expected.get(0).commitNo() < beforeCommitNo) {
            long oldest = expected.get(0).commitNo();
            expected.removeIf(each -> each.commitNo() == oldest);
        }
    }

    private long usage() {
        return expected.stream().mapToLong(Expected::sizeBytes).sum();
    }

    private void check() {
        List<LoggedMessage> log = all();
        assertThat(log)
                .extracting(LoggedMessage::msgId)
                .isEqualTo(expected.stream().map(Expected::msgId).toList());
        assertThat(log)
                .extracting(LoggedMessage::sizeBytes)
                .isEqualTo(expected.stream().map(Expected::sizeBytes).toList());
        var status = broker.administration.replayLog().status();
        assertThat(status.usageBytes()).isEqualTo(usage());
        assertThat(status.messages()).isEqualTo(expected.size());
        assertThat(status.oldestMsgId())
                .isEqualTo(expected.isEmpty() ? 0 : expected.get(0).msgId());
        if (!log.isEmpty()) {
            LoggedMessage any = log.get(random.nextInt(log.size()));
            assertThat(broker.administration.replayLog().message(any.msgId()))
                    .as("message %d, read back", any.msgId())
                    .hasValueSatisfying(
                            message -> assertThat(message.sizeBytes()).isEqualTo(any.sizeBytes()));
        }
    }

    private List<LoggedMessage> all() {
        List<LoggedMessage> all = new ArrayList<>();
        List<LoggedMessage> page = broker.administration.replayLog().after(0, 1_000);
        all.addAll(page);
        while (page.size() == 1_000) {
            page = broker.administration.replayLog().after(page.get(999).msgId(), 1_000);
            all.addAll(page);
        }
        return all;
    }

    private void trace(String format, Object... arguments) {
        events.add(String.format(format, arguments));
    }
}
