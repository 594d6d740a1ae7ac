package io.reprise.broker.engine.state;

import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.state.CheckpointKey.NoteKey;
import java.util.Map;

/**
 * The {@link Note}s (per-message delivery state) that await a checkpoint, oldest change first. A burst of delayed messages can leave
 * millions.
 */
final class DirtyNotes {
    /** The key is the endpoint, backlog number and message id. The values are the commit number, and 1 if there is certainly no row. */
    private final PackedTable byKey = new PackedTable(3);

    /** The key is the commit number, endpoint, backlog number and message id. */
    private final PackedTable byCommit = new PackedTable(4);

    /**
     * Keeps the earliest commit of each note.
     *
     * @param unwritten whether the note has no row, unless it was already waiting
     */
    void mark(NoteKey key, long commitNo, boolean unwritten) {
        long[] known = byKey.get(key.endpointId(), key.generation(), key.msgId());
        if (known != null) {
            if (known[3] <= commitNo) {
                return;
            }
            byCommit.remove(known[3], key.endpointId(), key.generation(), key.msgId());
        }
        byKey.put(key.endpointId(), key.generation(), key.msgId(), commitNo, unwritten && known == null ? 1 : 0);
        byCommit.put(commitNo, key.endpointId(), key.generation(), key.msgId());
    }

    /** Forgets a deleted note that never had a row, and returns whether it was one. */
    boolean removeUnwritten(NoteKey key) {
        long[] known = byKey.get(key.endpointId(), key.generation(), key.msgId());
        if (known == null || known[4] == 0) {
            return false;
        }
        byKey.remove(key.endpointId(), key.generation(), key.msgId());
        byCommit.remove(known[3], key.endpointId(), key.generation(), key.msgId());
        return true;
    }

    /** Returns {@link Long#MAX_VALUE} if no note is waiting. */
    long oldestCommitNo() {
        long[] row = byCommit.first();
        return row == null ? Long.MAX_VALUE : row[0];
    }

    /** Moves the notes that changed before a commit to a batch, until the batch has {@code max} keys. */
    void takeBefore(long commitNo, Map<CheckpointKey, Long> batch, int max) {
        for (long[] row = byCommit.first();
                row != null && row[0] < commitNo && batch.size() < max;
                row = byCommit.first()) {
            byCommit.remove(row);
            byKey.remove(row[1], row[2], row[3]);
            batch.put(new NoteKey(row[1], (int) row[2], row[3]), row[0]);
        }
    }

    int size() {
        return byKey.size();
    }
}
