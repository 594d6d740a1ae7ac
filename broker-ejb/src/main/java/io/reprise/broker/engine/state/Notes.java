package io.reprise.broker.engine.state;

import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.state.RowMarker.Change;
import java.util.function.BiConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.UnaryOperator;

/**
 * The {@link Note}s (delivery state) of one backlog's messages; most messages have none. A note loaded from a
 * checkpoint already reflects all commits up to its {@code asOf} [LOG.md L15]. Used only by the committer thread.
 */
final class Notes {
    private final PackedTable notes = new PackedTable(1);
    private final ObjLongConsumer<Change> markDirty;

    /**
     * @param markDirty receives the id of each message whose note changes
     */
    Notes(ObjLongConsumer<Change> markDirty) {
        this.markDirty = markDirty;
    }

    void load(long msgId, Note note) {
        notes.append(row(msgId, note));
    }

    int size() {
        return notes.size();
    }

    Note get(long msgId) {
        long[] row = notes.isEmpty() ? null : notes.get(msgId);
        return row == null ? Note.NONE : note(row);
    }

    void forEach(BiConsumer<Long, Note> visitor) {
        notes.forEach(row -> visitor.accept(row[0], note(row)));
    }

    /** Visits the notes of an inclusive range of ids. Returns the next id with a note, or {@link Long#MAX_VALUE}. */
    long forEachIn(long fromMsgId, long throughMsgId, BiConsumer<Long, Note> visitor) {
        notes.forEachIn(fromMsgId, throughMsgId, row -> visitor.accept(row[0], note(row)));
        long[] next = notes.higher(throughMsgId);
        return next == null ? Long.MAX_VALUE : next[0];
    }

    void change(long msgId, long commitNo, UnaryOperator<Note> update) {
        Note before = get(msgId);
        if (commitNo <= before.asOf()) {
            return;
        }
        Note after = update.apply(before);
        if (after.isEmpty()) {
            notes.remove(msgId);
            markDirty.accept(Change.DELETED, msgId);
        } else {
            notes.put(row(msgId, after));
            markDirty.accept(before.isEmpty() ? Change.CREATED : Change.UPDATED, msgId);
        }
    }

    /** Removes the note of a message that has left the backlog. */
    void drop(long msgId, long commitNo) {
        if (!notes.isEmpty() && commitNo > get(msgId).asOf() && notes.remove(msgId) != null) {
            markDirty.accept(Change.DELETED, msgId);
        }
    }

    private static Note note(long[] row) {
        return new Note((int) row[1], (int) row[2], row[3], row[4], row[5], (int) row[6], row[7]);
    }

    private static long[] row(long msgId, Note note) {
        return new long[] {
            msgId,
            note.attempts(),
            note.presented(),
            note.delayedUntilMillis(),
            note.rootMsgId(),
            note.expirationMillis(),
            note.doubt(),
            note.asOf()
        };
    }
}
