package io.reprise.broker.engine.state.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.state.index.LoggedIndex.Cut;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that queries on the replay log are answered from memory, in few steps regardless of its size [LOG.md L17]. An entry is
 * the database row of one commit, and is "logged" if it has messages in the replay log.
 */
class L17LoggedIndexTest {
    private static final int ENTRIES = 2_000_000;
    private static final int MESSAGES_PER_ENTRY = 5;
    private static final long DAY_MILLIS = 86_400_000;

    private long comparisons;
    private final EntryIndex index = new EntryIndex((one, other) -> {
        comparisons++;
        return one.compareTo(other);
    });

    private final LoggedIndex log = index.logged();

    /** Appends 10 million messages of 100 bytes each. Every third entry is logged, at two logged entries per second. */
    private void appendTenMillionMessages() {
        for (int i = 0; i < ENTRIES; i++) {
            index.append(3L * i + 1, 0, 0, 0, 0, 0, LoggedPart.NONE);
            index.append(3L * i + 2, firstIdOf(i), MESSAGES_PER_ENTRY, 500, 5, IndexBlock.LOGGED, part(i));
            index.append(3L * i + 3, 0, 0, 0, 0, 0, LoggedPart.NONE);
        }
    }

    private static LoggedPart part(int entry) {
        return new LoggedPart(MESSAGES_PER_ENTRY, 500, timeOf(entry), firstIdOf(entry));
    }

    private static long firstIdOf(int entry) {
        return 1 + (long) entry * MESSAGES_PER_ENTRY;
    }

    private static long timeOf(int entry) {
        return 1_700_000_000_000L + 500L * entry;
    }

    private <T> T inFewSteps(Supplier<T> query) {
        comparisons = 0;
        T answer = query.get();
        assertThat(comparisons).as("comparisons for %s", answer).isLessThan(1_000);
        return answer;
    }

    @Test
    @Tag("slow")
    void findsAnyOfTenMillionMessagesInFewStepsUntilTrimmed() {
        appendTenMillionMessages();

        assertAllAreFound();
        assertTrimmedOnesAreNotFound();
    }

    private void assertAllAreFound() {
        for (int entry : List.of(0, 1, 511, 512, 999_999, 1_234_567, ENTRIES - 1)) {
            long first = firstIdOf(entry);
            assertThat(inFewSteps(() -> log.firstMsgIdAtOrAfter(timeOf(entry)))).isEqualTo(first);
            assertThat(inFewSteps(() -> log.firstMsgIdAtOrAfter(timeOf(entry) - 499)))
                    .isEqualTo(first);
            assertThat(inFewSteps(() -> log.entries(first + 1, Long.MAX_VALUE, 1)))
                    .extracting(LoggedIndex.LoggedEntry::commitNo)
                    .containsExactly(3L * entry + 2);
            assertThat(inFewSteps(() -> log.entriesBelow(first + 1, 1)))
                    .extracting(LoggedIndex.LoggedEntry::commitNo)
                    .containsExactly(3L * entry + 2);
        }
        assertThat(log.firstMsgIdAtOrAfter(timeOf(ENTRIES - 1) + 1)).isZero();
        assertThat(log.count(firstIdOf(1_000) - 1, firstIdOf(1_999_000) - 1))
                .isEqualTo(1_998_000L * MESSAGES_PER_ENTRY);
    }

    private void assertTrimmedOnesAreNotFound() {
        Cut cut = log.olderThan(timeOf(1_234_567));
        index.trim(cut.throughMsgId(), cut.messages(), cut.sizeBytes());

        assertThat(cut)
                .isEqualTo(new Cut(firstIdOf(1_234_567) - 1, timeOf(1_234_566), 1_234_567L * 5, 1_234_567L * 500));
        assertThat(log.oldestMsgId()).isEqualTo(firstIdOf(1_234_567));
        assertThat(inFewSteps(() -> log.firstMsgIdAtOrAfter(0))).isEqualTo(firstIdOf(1_234_567));
        releaseAll();
        assertThat(index.references(3L * 1_234_566 + 2)).isZero();
        assertThat(index.references(3L * 1_234_567 + 2)).isEqualTo(5);
        assertThat(log.count(0, Long.MAX_VALUE)).isEqualTo(10_000_000L - 5 * 1_234_567);
    }

    private void releaseAll() {
        while (index.releaseTrimmed()) {
            // Each call is one of the reclaimer's steps.
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5_000, 50_000})
    void largeTrimTakesEffectAtOnceAndReleasesItsEntriesInSteps(int entries) {
        for (int i = 0; i < entries; i++) {
            index.append(i + 1, firstIdOf(i), MESSAGES_PER_ENTRY, 500, 5, IndexBlock.LOGGED, part(i));
        }

        Cut cut = log.oldest(500L * (entries - 10));
        index.trim(cut.throughMsgId(), cut.messages(), cut.sizeBytes());

        assertThat(index.unreferenced(Long.MAX_VALUE, entries)).hasSize(2_048);
        assertThat(log.oldestMsgId()).isEqualTo(firstIdOf(entries - 10));
        assertThat(log.count(0, Long.MAX_VALUE)).isEqualTo(50);
        assertThat(log.entriesBelow(Long.MAX_VALUE, 100)).hasSize(10);
        assertThat(log.oldest(1)).isEqualTo(new Cut(firstIdOf(entries - 9) - 1, timeOf(entries - 10), 5, 500));
        assertThat(index.firstReferenced(0)).hasValue(entries - 9);
        releaseAll();
        assertThat(index.unreferenced(Long.MAX_VALUE, entries)).hasSize(entries - 10);
    }

    /** Covers a broker that is idle for months, and a clock that stands still. */
    @Test
    void findsEqualAndWidelySpacedTimesExactly() {
        long[] times = {5, 5, 5, 6, 40 * DAY_MILLIS, 41 * DAY_MILLIS, 41 * DAY_MILLIS, 4_000 * DAY_MILLIS};
        for (int i = 0; i < times.length; i++) {
            index.append(i + 1, i + 1, 1, 1, 1, IndexBlock.LOGGED, new LoggedPart(1, 1L << 33, times[i], i + 1));
        }

        assertThat(log.firstMsgIdAtOrAfter(4)).isEqualTo(1);
        assertThat(log.firstMsgIdAtOrAfter(5)).isEqualTo(1);
        assertThat(log.firstMsgIdAtOrAfter(6)).isEqualTo(4);
        assertThat(log.firstMsgIdAtOrAfter(7)).isEqualTo(5);
        assertThat(log.firstMsgIdAtOrAfter(41 * DAY_MILLIS)).isEqualTo(6);
        assertThat(log.firstMsgIdAtOrAfter(41 * DAY_MILLIS + 1)).isEqualTo(8);
        assertThat(log.sizeBytes()).isEqualTo(8L << 33);
    }

    /** Otherwise logged messages that every endpoint has consumed would be rewritten repeatedly [LOG.md L16]. */
    @Test
    void entryOfLoggedMessagesIsNotCompactedUntilTrimmed() {
        index.append(1, 1, 100, 100_000, 100, IndexBlock.LOGGED, new LoggedPart(100, 100_000, 1, 1));

        assertThat(index.dueForCompaction(0, 2, 10)).isEmpty();
        index.trim(80, 80, 80_000);
        assertThat(index.dueForCompaction(0, 2, 10)).containsExactly(1L);
        assertThat(index.references(1)).isEqualTo(20);
        index.trim(100, 20, 20_000);
        assertThat(index.unreferenced(2, 10)).containsExactly(1L);
        assertThat(log.oldestMsgId()).isZero();
    }
}
