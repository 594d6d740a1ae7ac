package io.reprise.broker.engine.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Releases the references by which dropped backlogs keep log entries (one row per commit) from being deleted. A small backlog is
 * released at once. A large one would stall the committer, so it is released in slices between entries; keeping an entry slightly
 * longer is harmless. None of this is durable, because recovery recounts all references. Used only by the committer thread.
 */
final class DroppedBacklogs {
    /** The number of messages released per slice. */
    static final int SLICE_SIZE = 10_000;

    private final EntryReferences references;
    private final ArrayDeque<PendingBacklog> pending = new ArrayDeque<>();

    DroppedBacklogs(EntryReferences references) {
        this.references = references;
    }

    private static final class PendingBacklog {
        final Backlog backlog;
        final List<Integer> lanes = new ArrayList<>();
        int lane;
        long from;

        PendingBacklog(Backlog backlog) {
            this.backlog = backlog;
            backlog.forEachLane(lanes::add);
        }
    }

    void add(Backlog dropped) {
        pending.add(new PendingBacklog(dropped));
        if (pending.size() == 1) {
            releaseReferences(SLICE_SIZE);
        }
    }

    /** Discards the pending backlogs, because all references are being recounted. */
    void clear() {
        pending.clear();
    }

    /** Releases up to {@code max} messages, and returns whether more remain. */
    boolean releaseReferences(int max) {
        int[] budget = {max};
        while (!pending.isEmpty() && budget[0] > 0) {
            PendingBacklog first = pending.element();
            if (first.lane == first.lanes.size()) {
                pending.remove();
            } else if (releaseReferences(first, budget)) {
                first.lane++;
                first.from = 0;
            }
        }
        return !pending.isEmpty();
    }

    /** Releases messages of the current {@link Lane}, and returns whether it is finished. */
    private boolean releaseReferences(PendingBacklog current, int[] budget) {
        return current.backlog.forEachInLane(current.lanes.get(current.lane), current.from, msgId -> {
            references.release(msgId, current.backlog.notes().get(msgId).rootMsgId());
            current.from = msgId + 1;
            budget[0]--;
            return budget[0] > 0;
        });
    }
}
