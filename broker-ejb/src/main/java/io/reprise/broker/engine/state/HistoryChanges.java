package io.reprise.broker.engine.state;

import io.reprise.broker.model.store.Checkpoint;
import java.util.function.LongConsumer;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * The messages that entered and left the history (the recent messages kept for subscribers without a queue) since the last checkpoint
 * [LOG.md L28]. A message that did both is in neither set, so each set is bounded by the size of the history. Not thread-safe.
 */
public final class HistoryChanges {
    private final Roaring64NavigableMap added = new Roaring64NavigableMap();
    private final Roaring64NavigableMap removed = new Roaring64NavigableMap();
    private long floorMsgId = Checkpoint.NO_HISTORY_FLOOR;

    public void add(long msgId) {
        added.addLong(msgId);
    }

    public void remove(long msgId) {
        if (added.contains(msgId)) {
            added.removeLong(msgId);
        } else {
            removed.addLong(msgId);
        }
    }

    /** Raises the <em>floor</em>. A topic whose newest message has this id or a lower one may have lost its whole history. */
    public void raiseFloor(long msgId) {
        floorMsgId = Math.max(floorMsgId, msgId);
    }

    public void addAll(HistoryChanges later) {
        later.forEach(this::add, this::remove);
        raiseFloor(later.floorMsgId);
    }

    public long floorMsgId() {
        return floorMsgId;
    }

    public boolean isEmpty() {
        return added.isEmpty() && removed.isEmpty();
    }

    public void forEach(LongConsumer onAdded, LongConsumer onRemoved) {
        added.forEach(onAdded::accept);
        removed.forEach(onRemoved::accept);
    }
}
