package io.reprise.broker.engine.state.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.model.testing.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the index with a plain map while its blocks thin out, merge, and are loaded again in any order. */
class SparseIndexTest {
    private final Random random = new Random(Seeds.seed());
    private final NavigableMap<Long, Commit> model = new TreeMap<>();
    private final Map<Long, byte[]> rows = new TreeMap<>();
    private final Set<Long> waiting = new TreeSet<>();
    private EntryIndex index = new EntryIndex();
    private long lastCommitNo;
    private long nextMsgId = 1;
    private long trimmedMsgId;

    /** Only its first message waits on a queue, and only its second is logged. */
    private record Commit(long number, long msgId, boolean logged, int bytes) {}

    @ParameterizedTest
    @CsvSource({"2, 0", "500, 0", "500, 1", "20, 30", "100, 100"})
    void answersLikeAMapAndKeepsItsBlocksHalfFull(int commitsPerSurvivor, int loggedPercent) {
        for (int round = 0; round < 20; round++) {
            IntStream.range(0, random.nextInt(3_000))
                    .forEach(i -> append(random.nextInt(commitsPerSurvivor) == 0, random.nextInt(100) < loggedPercent));
            append(true, false);
            save(index.saveOpenBlock());
            consumeAndTrim();
            reclaim();
            compare();
            if (random.nextInt(3) == 0) {
                restart();
                compare();
            }
        }
    }

    @Test
    void aBlockReleasesItsLoggedColumnsWithTheLastTrim() {
        IndexBlock block = new IndexBlock(0);
        block.setLogged(0, new LoggedPart(1, 1, 1, 0));

        block.dropFirstLogged();

        assertThat(block.logged).isNull();
    }

    private void append(boolean waits, boolean logged) {
        Commit commit = new Commit(++lastCommitNo, nextMsgId, logged, 1 + random.nextInt(5_000));
        int messages = waits || logged || random.nextBoolean() ? 2 : 0;
        boolean full = index.append(
                lastCommitNo,
                nextMsgId,
                messages,
                commit.bytes,
                (waits ? 1 : 0) + (logged ? 1 : 0),
                logged ? IndexBlock.LOGGED : 0,
                logged ? new LoggedPart(1, 1, lastCommitNo, nextMsgId + 1) : LoggedPart.NONE);
        index.setEstimate(
                lastCommitNo,
                new EntryUsage(commit.bytes, 30_000, isWasteful(commit) ? 6_000 : 30_000, 1, 8, false),
                0);
        nextMsgId += messages;
        model.put(lastCommitNo, commit);
        if (waits) {
            waiting.add(lastCommitNo);
        }
        if (full) {
            save(IndexBlock.firstCommitOfBlockWith(lastCommitNo));
        }
    }

    private static boolean isWasteful(Commit commit) {
        return commit.bytes % 7 == 0;
    }

    private boolean isLogged(Commit commit) {
        return commit.logged && commit.msgId > trimmedMsgId;
    }

    private void consumeAndTrim() {
        for (long commitNo : List.copyOf(waiting)) {
            if (commitNo != lastCommitNo && random.nextInt(5) == 0) {
                waiting.remove(commitNo);
                index.release(Objects.requireNonNull(model.get(commitNo)).msgId);
            }
        }
        LoggedIndex.Cut cut =
                index.logged().oldest(random.nextLong(1 + index.logged().sizeBytes() * 3 / 2));
        if (cut.messages() > 0) {
            trimmedMsgId = cut.throughMsgId();
            index.trim(trimmedMsgId, cut.messages(), cut.sizeBytes());
        }
    }

    /** Works in batches, so that blocks merge while they still have entries to reclaim. */
    private void reclaim() {
        for (List<Long> batch = index.unreferenced(lastCommitNo, 300);
                !batch.isEmpty();
                batch = index.unreferenced(lastCommitNo, 300)) {
            index.removeEntries(batch).forEach(this::save);
            index.releaseTrimmed();
        }
        model.values().removeIf(commit -> !waiting.contains(commit.number) && !isLogged(commit));
    }

    private void save(long start) {
        rows.compute(start, (key, old) -> index.hasBlock(start) ? index.serialize(start) : null);
    }

    private void restart() {
        index = new EntryIndex();
        List<Long> starts = new ArrayList<>(rows.keySet());
        Collections.shuffle(starts, random);
        starts.forEach(start -> index.load(IndexBlockCodec.decode(start, Objects.requireNonNull(rows.get(start)))));
        long logged = commits(0, this::isLogged).size();
        LogTotals totals = new LogTotals();
        totals.load(logged, logged, new Effect.Trimmed(trimmedMsgId, 0, 0), nextMsgId - 1);
        index.beginRecount(totals);
        waiting.forEach(commitNo -> index.retain(Objects.requireNonNull(model.get(commitNo)).msgId));
        index.endRecount();
    }

    private void compare() {
        long from = random.nextLong(lastCommitNo);
        assertThat(index.entries()).isEqualTo(model.size());
        assertThat(index.storage().storedBytes()).isEqualTo(30_000L * model.size());
        assertThat(index.isAlive(from)).isEqualTo(model.containsKey(from));
        assertThat(index.page(from, lastCommitNo, Integer.MAX_VALUE, Long.MAX_VALUE))
                .isEqualTo(commits(from, commit -> true));
        assertThat(index.dueForCompaction(from, Long.MAX_VALUE, Integer.MAX_VALUE))
                .isEqualTo(commits(from, SparseIndexTest::isWasteful));
        assertThat(index.before(from, 5).stream()
                        .map(EntryIndex.Location::commitNo)
                        .toList())
                .isEqualTo(model.headMap(from, false).descendingKeySet().stream()
                        .limit(5)
                        .toList());
        assertThat(index.logged().entries(0, nextMsgId, Integer.MAX_VALUE).stream()
                        .map(LoggedIndex.LoggedEntry::commitNo)
                        .toList())
                .isEqualTo(commits(0, this::isLogged));
        assertThat(index.logged().count(0, nextMsgId))
                .isEqualTo(commits(0, this::isLogged).size());
        assertThat(model.values())
                .allMatch(
                        commit -> index.find(commit.msgId).equals(new EntryIndex.Location(commit.number, commit.bytes)))
                .allMatch(commit ->
                        !isLogged(commit) || index.logged().firstMsgIdAtOrAfter(commit.number) == commit.msgId + 1);
        assertThat(rows.keySet())
                .isEqualTo(model.keySet().stream()
                        .map(IndexBlock::firstCommitOfBlockWith)
                        .collect(Collectors.toSet()));
        assertThat(index.blockCount()).isLessThanOrEqualTo(3 + 2 * model.size() / IndexBlock.ENTRIES);
    }

    private List<Long> commits(long from, Predicate<Commit> condition) {
        return model.tailMap(from).values().stream()
                .filter(condition)
                .map(Commit::number)
                .toList();
    }
}
