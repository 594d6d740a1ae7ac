package io.reprise.broker.engine.state;

import io.reprise.broker.engine.state.CheckpointKey.BlockKey;
import io.reprise.broker.engine.state.CheckpointKey.SegmentKey;
import io.reprise.broker.engine.state.index.EntryIndex;
import io.reprise.broker.engine.state.index.IndexRows;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks which parts of the state differ from their checkpoint rows, and since which commit, oldest first. Recovery
 * after a crash must start at the oldest of those commits [LOG.md L15]. Used only by the committer thread.
 */
final class DirtyRows implements IndexRows {
    private final DirtyNotes notes = new DirtyNotes();
    private Map<CheckpointKey, Long> dirty = new LinkedHashMap<>();
    private Map<CheckpointKey, Long> writing = Map.of();
    /**
     * The blocks of the {@link EntryIndex} that have no row yet. They are few, and are written first, because each
     * forces recovery to start at its first commit.
     */
    private final TreeSet<Long> newBlocks = new TreeSet<>();

    /** The blocks that are new, dirty or being written. */
    private final TreeSet<Long> unwrittenBlocks = new TreeSet<>();

    /** Every batch has all of these, so that no summary outlives the rows that it describes [LOG.md L54]. */
    private final Set<SegmentKey> segments = new HashSet<>();

    /** The dirty keys that certainly have no row. */
    private final Set<CheckpointKey> unwritten = new HashSet<>();

    void mark(CheckpointKey key, long commitNo) {
        if (key instanceof CheckpointKey.NoteKey note) {
            notes.mark(note, commitNo, false);
        } else {
            dirty.putIfAbsent(key, commitNo);
        }
    }

    /**
     * Marks a part of the state that did not exist before this commit. An older row with the same key may still exist
     * while its deletion is being written.
     */
    void markCreated(CheckpointKey key, long commitNo) {
        if (key instanceof CheckpointKey.NoteKey note) {
            notes.mark(note, commitNo, !writing.containsKey(key));
        } else if (dirty.putIfAbsent(key, commitNo) == null && !writing.containsKey(key)) {
            unwritten.add(key);
        }
    }

    /** Marks a deletion. A part that was created and deleted between two checkpoints needs no statement. */
    void markDeleted(CheckpointKey key, long commitNo) {
        if (unwritten.remove(key)) {
            dirty.remove(key);
        } else if (!(key instanceof CheckpointKey.NoteKey note && notes.removeUnwritten(note))) {
            mark(key, commitNo);
        }
    }

    @Override
    public void markFull(long firstCommitNo) {
        newBlocks.add(firstCommitNo);
        unwrittenBlocks.add(firstCommitNo);
    }

    /** No commit caused the change, so recovery need not start earlier. */
    @Override
    public void markBlockOf(long commitNo, long lastCommitNo) {
        long first = EntryIndex.firstCommitOfBlockWith(commitNo);
        mark(new BlockKey(first), lastCommitNo + 1);
        unwrittenBlocks.add(first);
    }

    @Override
    public boolean hasUnwrittenBlock(long from, long end) {
        return !unwrittenBlocks.subSet(from, end).isEmpty();
    }

    @Override
    public void markSegment(long firstCommitNo) {
        segments.add(new SegmentKey(firstCommitNo));
    }

    /**
     * Returns the next batch: all new blocks and changed segments, and then the oldest other keys, up to {@code max} in total. If the
     * previous batch's result was never reported, it counts as not written, because its writer may have timed out
     * waiting for the committer.
     */
    List<CheckpointKey> take(int max) {
        if (!writing.isEmpty()) {
            batchFailed();
        }
        writing = new LinkedHashMap<>();
        newBlocks.forEach(first -> writing.put(new BlockKey(first), first));
        newBlocks.clear();
        segments.forEach(segment -> writing.put(segment, Long.MAX_VALUE));
        segments.clear();
        for (Map.Entry<CheckpointKey, Long> entry : dirty.entrySet()) {
            notes.takeBefore(entry.getValue(), writing, max);
            if (writing.size() >= max) {
                break;
            }
            writing.putIfAbsent(entry.getKey(), entry.getValue());
        }
        notes.takeBefore(Long.MAX_VALUE, writing, max);
        writing.keySet().forEach(dirty::remove);
        writing.keySet().forEach(unwritten::remove);
        return new ArrayList<>(writing.keySet());
    }

    void batchWritten() {
        for (CheckpointKey key : writing.keySet()) {
            if (key instanceof BlockKey block
                    && !dirty.containsKey(key)
                    && !newBlocks.contains(block.firstCommitNo())) {
                unwrittenBlocks.remove(block.firstCommitNo());
            }
        }
        writing = Map.of();
    }

    /** Records that the batch was not stored, which makes its keys dirty again. */
    void batchFailed() {
        Map<CheckpointKey, Long> newer = dirty;
        dirty = new LinkedHashMap<>();
        writing.forEach((key, commitNo) -> {
            if (key instanceof BlockKey block && block.firstCommitNo() == commitNo) {
                markFull(commitNo);
            } else if (key instanceof SegmentKey segment) {
                segments.add(segment);
            } else {
                mark(key, commitNo);
            }
        });
        newer.forEach(this::mark);
        writing = Map.of();
    }

    /** Returns the commit of the oldest change outside the current batch, or else {@code fallback}. */
    long oldestCommitNo(long fallback) {
        long oldest = newBlocks.isEmpty() ? fallback : Math.min(fallback, newBlocks.first());
        oldest = Math.min(oldest, notes.oldestCommitNo());
        return dirty.isEmpty()
                ? oldest
                : Math.min(oldest, dirty.values().iterator().next());
    }

    int size() {
        return dirty.size() + notes.size() + newBlocks.size() + segments.size();
    }
}
