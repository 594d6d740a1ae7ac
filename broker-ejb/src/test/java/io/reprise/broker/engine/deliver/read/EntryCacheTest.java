package io.reprise.broker.engine.deliver.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.spi.memory.MemoryBudget;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the cache of log entries. An entry is the database row of one commit, with the bodies of its messages. */
class EntryCacheTest {
    private static LoadedEntry entry(int bytes) {
        LoadedEntry empty = new LoadedEntry(List.of(), new byte[0]);
        return new LoadedEntry(List.of(), new byte[bytes - empty.weightBytes()]);
    }

    @Test
    void evictsTheLeastRecentlyUsedEntry() {
        EntryCache cache = new EntryCache(3_000);
        cache.put(1, entry(1_000));
        cache.put(2, entry(1_000));
        cache.put(3, entry(1_000));
        assertThat(cache.get(1)).isNotNull();

        cache.put(4, entry(1_000));

        assertThat(cache.get(2)).isNull();
        assertThat(cache.get(1)).isNotNull();
        assertThat(cache.get(3)).isNotNull();
        assertThat(cache.get(4)).isNotNull();
    }

    @Test
    void readAheadEntriesSurviveFrequentReadsOfOthers() {
        EntryCache cache = new EntryCache(40_000);
        for (int wanted = 0; wanted < 1_000; wanted += 10) {
            for (int ahead = wanted; ahead < wanted + 10; ahead++) {
                cache.put(ahead, entry(1_000));
            }
            for (int read = wanted; read < wanted + 10; read++) {
                for (int message = 0; message < 100; message++) {
                    assertThat(cache.get(read)).as("entry " + read).isNotNull();
                }
            }
        }
    }

    @Test
    void entryReplacesOneWithTheSameCommitNumber() {
        EntryCache cache = new EntryCache(2_500);
        for (int i = 0; i < 10; i++) {
            cache.put(1, entry(1_000));
        }
        cache.put(2, entry(1_000));

        assertThat(cache.get(1)).isNotNull();
    }

    @Test
    void cachesWithOneLargeEntryEachStayWithinTheMemoryBudget() {
        MemoryBudget budget = new MemoryBudget(76_000, Runnable::run);

        for (int vpn = 0; vpn < 20; vpn++) {
            EntryCache cache = new EntryCache(48_000);
            cache.charge().open(budget);
            cache.put(1, entry(21_000));

            assertThat(budget.usedBytes()).isBetween(1L, budget.limitBytes());
        }
    }

    @Test
    void keepsASingleEntryLargerThanTheCache() {
        EntryCache cache = new EntryCache(1_000);

        cache.put(1, entry(5_000));

        assertThat(cache.get(1)).isNotNull();
    }
}
