package io.reprise.broker.engine.state;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.state.ReferenceVpnState.Logged;
import io.reprise.broker.engine.state.index.LoggedIndex;
import io.reprise.broker.engine.state.index.LoggedIndex.Cut;
import io.reprise.broker.engine.state.index.LoggedIndex.LoggedEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Compares the index of the replay log with the reference model, using every query of the index. */
final class LogAssertions {
    private final ReferenceVpnState expected;
    private final LoggedIndex actual;
    /** For each commit, the messages that it is expected to have added to the replay log. */
    private final List<LoggedEntry> entries = new ArrayList<>();

    private final TreeMap<Long, Long> bytesOfEntries = new TreeMap<>();
    private final TreeMap<Long, Long> timesOfEntries = new TreeMap<>();

    LogAssertions(ReferenceVpnState expected, VpnState actual) {
        this.expected = expected;
        this.actual = actual.entries().logged();
        TreeMap<Long, Integer> messages = new TreeMap<>();
        expected.replayLog.values().forEach(logged -> {
            messages.merge(logged.commitNo(), 1, Integer::sum);
            bytesOfEntries.merge(logged.commitNo(), (long) logged.sizeBytes(), Long::sum);
            timesOfEntries.put(logged.commitNo(), logged.timeMillis());
        });
        messages.forEach((commitNo, count) -> {
            ReferenceVpnState.Ids ids = expected.idsOf(commitNo);
            entries.add(new LoggedEntry(commitNo, ids.first(), ids.last(), count));
        });
    }

    void check() {
        TreeMap<Long, Logged> log = expected.replayLog;
        assertThat(actual.trimmedThroughMsgId()).as("low-water mark").isEqualTo(expected.trimmedThroughMsgId);
        assertThat(actual.messages()).as("messages in the replay log").isEqualTo(log.size());
        assertThat(actual.sizeBytes())
                .as("bytes in the replay log")
                .isEqualTo(log.values().stream().mapToLong(Logged::sizeBytes).sum());
        assertThat(actual.entries(0, Long.MAX_VALUE, Integer.MAX_VALUE))
                .as("logged entries")
                .isEqualTo(entries);
        assertThat(actual.oldestMsgId()).as("oldest logged id").isEqualTo(log.isEmpty() ? 0 : log.firstKey());
        assertThat(actual.oldestTimeMillis())
                .as("oldest logged time")
                .isEqualTo(log.isEmpty() ? 0 : log.firstEntry().getValue().timeMillis());
        assertThat(actual.newestTimeMillis())
                .as("newest logged time")
                .isEqualTo(log.isEmpty() ? 0 : log.lastEntry().getValue().timeMillis());
        List<Long> ids = new ArrayList<>(log.keySet());
        for (int i = 0; i < ids.size(); i += 1 + ids.size() / 3) {
            checkQueriesAround(ids.get(i), ids.get(ids.size() - 1 - i));
        }
    }

    private void checkQueriesAround(long msgId, long other) {
        List<LoggedEntry> after = entries.stream()
                .filter(entry -> entry.lastMsgId() > msgId)
                .limit(2)
                .toList();
        assertThat(actual.entries(msgId, Long.MAX_VALUE, 2))
                .as("entries after %d", msgId)
                .isEqualTo(after);
        List<LoggedEntry> below = new ArrayList<>(
                entries.stream().filter(entry -> entry.firstMsgId() < msgId).toList());
        Collections.reverse(below);
        assertThat(actual.entriesBelow(msgId, 2))
                .as("entries below %d", msgId)
                .isEqualTo(below.stream().limit(2).toList());
        long low = Math.min(msgId, other) - 1;
        long high = Math.max(msgId, other);
        assertThat(actual.count(low, high))
                .as("count from %d to %d", low, high)
                .isEqualTo(entries.stream()
                        .filter(entry -> entry.lastMsgId() > low && entry.firstMsgId() <= high)
                        .mapToLong(LoggedEntry::messages)
                        .sum());
        long time = requireNonNull(expected.replayLog.get(msgId)).timeMillis();
        checkLookupByTime(time);
        checkLookupByTime(time + 1);
        checkTrimPoints(msgId, time);
    }

    private void checkLookupByTime(long timeMillis) {
        assertThat(actual.firstMsgIdAtOrAfter(timeMillis))
                .as("first at %d or later", timeMillis)
                .isEqualTo(expected.replayLog.entrySet().stream()
                        .filter(logged -> logged.getValue().timeMillis() >= timeMillis)
                        .mapToLong(Map.Entry::getKey)
                        .findFirst()
                        .orElse(0));
    }

    private void checkTrimPoints(long msgId, long timeMillis) {
        assertThat(actual.olderThan(timeMillis))
                .as("older than %d", timeMillis)
                .isEqualTo(expectedCut(entry -> requireNonNull(timesOfEntries.get(entry.commitNo())) < timeMillis));
        assertThat(actual.entirelyBelow(msgId))
                .as("entries wholly below %d", msgId)
                .isEqualTo(expectedCut(entry -> entry.lastMsgId() < msgId));
        long[] before = {0};
        assertThat(actual.oldest(150)).as("the oldest with 150 bytes").isEqualTo(expectedCut(entry -> {
            boolean isTrimmed = before[0] < 150;
            before[0] += requireNonNull(bytesOfEntries.get(entry.commitNo()));
            return isTrimmed;
        }));
    }

    private Cut expectedCut(Predicate<LoggedEntry> isTrimmed) {
        Cut cut = Cut.NOTHING;
        for (LoggedEntry entry : entries) {
            if (!isTrimmed.test(entry)) {
                break;
            }
            cut = new Cut(
                    entry.lastMsgId(),
                    requireNonNull(timesOfEntries.get(entry.commitNo())),
                    cut.messages() + entry.messages(),
                    cut.sizeBytes() + requireNonNull(bytesOfEntries.get(entry.commitNo())));
        }
        return cut;
    }
}
