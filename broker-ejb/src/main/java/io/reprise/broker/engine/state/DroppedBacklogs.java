package io.reprise.broker.engine.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Releases the references that dropped backlogs hold on log entries. A small backlog is released at once. A large one
 * would stall the committer, so it is released in slices between entries; keeping an entry slightly longer is harmless.
 * None of this is durable, because recovery recounts all references. Used only by the committer thread.
 */
final class DroppedBacklogs {
    /** The number of messages released per slice. */
    static final int AT_ONCE = 10_000;

    private final References references;
    private final ArrayDeque<Remains> remains = new ArrayDeque<>();

    DroppedBacklogs(References references) {
        this.references = references;
    }

    /** The progress in releasing one backlog. */
    private static final class Remains {
        final Backlog backlog;
        final List<Integer> lanes = new ArrayList<>();
        int lane;
        long from;

        Remains(Backlog backlog) {
            this.backlog = backlog;
            backlog.forEachLane(lanes::add);
        }
    }

    void add(Backlog gone) {
        remains.add(new Remains(gone));
        if (remains.size() == 1) {
            letGo(AT_ONCE);
        }
    }

    /** Discards the pending backlogs, because all references are being recounted. */
    void clear() {
        remains.clear();
    }

    /** Releases up to {@code max} messages, and returns whether more remain. */
    boolean letGo(int max) {
        int[] left = {max};
        while (!remains.isEmpty() && left[0] > 0) {
            Remains first = remains.element();
            if (first.lane == first.lanes.size()) {
                remains.remove();
            } else if (letGo(first, left)) {
                first.lane++;
                first.from = 0;
            }
        }
        return !remains.isEmpty();
    }

    /** Releases messages of the current lane, and returns whether it is finished. */
    private boolean letGo(Remains of, int[] left) {
        return of.backlog.forEachInLane(of.lanes.get(of.lane), of.from, msgId -> {
            references.release(msgId, of.backlog.notes().of(msgId).rootMsgId());
            of.from = msgId + 1;
            left[0]--;
            return left[0] > 0;
        });
    }
}
