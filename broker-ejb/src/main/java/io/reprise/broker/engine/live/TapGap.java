package io.reprise.broker.engine.live;

import static java.util.Objects.requireNonNull;

import io.reprise.broker.model.live.LiveMessageType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A run of messages that a {@link Tap} has dropped from its buffer. It finds those that the broker still has, in the history or as
 * snapshots, in the order of their publication. It holds two ranges and one page, however many were dropped.
 *
 * <p>For example, a tap has dropped three prices of tea. It gets all three while the history has them. Later it gets only the third, which
 * is the snapshot, or none if a fourth has replaced that. Guarded by the tap's monitor.
 */
final class TapGap implements TapBuffer.Item {
    private final BufferMemoryUsage charge;
    private final Range msgIds = new Range();
    private final Range orders = new Range();
    private final Deque<Found> page = new ArrayDeque<>(1);
    private long missing;

    /**
     * @param throughMsgId see {@link Update#throughMsgId}
     * @param order 0 for a guaranteed message
     */
    record Found(Selected message, long throughMsgId, long order) implements TapBuffer.Item {}

    /** The keys in {@code (after, through]} have not been examined. */
    private static final class Range {
        long after;
        long through;

        void extend(long key) {
            after = through == 0 ? key - 1 : after;
            through = key;
        }

        boolean hasKeysThrough(long limit) {
            return after < Math.min(through, limit);
        }

        boolean includes(long key, long limit) {
            return key <= Math.min(through, limit);
        }

        void skipThrough(long limit) {
            after = Math.max(after, Math.min(through, limit));
        }
    }

    TapGap(BufferMemoryUsage charge) {
        this.charge = charge;
    }

    /** Returns false for a direct message that is not retained, because the broker keeps it nowhere. */
    static boolean canFind(Update update) {
        return update.isGuaranteed()
                || update.content().isDirectAnd(direct -> direct.message().becomesSnapshot());
    }

    void add(Update dropped) {
        missing++;
        if (dropped.isGuaranteed()) {
            msgIds.extend(dropped.throughMsgId());
        } else {
            orders.extend(dropped.order());
        }
    }

    /** Returns the number of dropped messages that {@link #poll} has not returned. */
    long missing() {
        return missing;
    }

    boolean isFinished() {
        return page.isEmpty() && !hasMoreBefore(PublishPoint.END);
    }

    boolean hasMoreBefore(PublishPoint limit) {
        return msgIds.hasKeysThrough(limit.msgId()) || orders.hasKeysThrough(limit.order());
    }

    /** Merges the history, the stored snapshots and the direct snapshots. Needs the lock of the {@link LiveLoop}. */
    void selectPage(Subjects subjects, TapFilters filters, PublishPoint limit, long nowMillis) {
        for (int i = 0; i < subjects.pageSize(); i++) {
            IdIndex.Item<Subject> stored = nextStored(subjects, limit);
            IdIndex.Item<SnapshotMemory.Direct> direct = subjects.snapshots().directAfter(orders.after);
            if (direct != null
                    && orders.includes(direct.id(), limit.order())
                    && (stored == null || direct.value().afterMsgId() < stored.id())) {
                orders.after = direct.id();
                selectDirect(direct.value(), direct.id(), filters);
            } else if (stored != null) {
                msgIds.after = stored.id();
                selectGuaranteed(stored.value(), stored.id(), filters, nowMillis);
            } else {
                msgIds.skipThrough(limit.msgId());
                orders.skipThrough(limit.order());
                return;
            }
        }
    }

    private IdIndex.@Nullable Item<Subject> nextStored(Subjects subjects, PublishPoint limit) {
        IdIndex.Item<Subject> recent = subjects.history().after(msgIds.after);
        IdIndex.Item<Subject> snapshot = subjects.snapshots().storedAfter(msgIds.after);
        IdIndex.Item<Subject> next =
                recent == null || (snapshot != null && snapshot.id() < recent.id()) ? snapshot : recent;
        return next != null && msgIds.includes(next.id(), limit.msgId()) ? next : null;
    }

    private void selectDirect(SnapshotMemory.Direct direct, long order, TapFilters filters) {
        if (direct.subject().hasVisibleSnapshot() && filters.wantsDirect(direct.subject().topic, order)) {
            select(new Found(Selected.Snapshot.of(direct.subject()), direct.afterMsgId(), order));
        }
    }

    private void selectGuaranteed(Subject subject, long msgId, TapFilters filters, long nowMillis) {
        if (!filters.wantsGuaranteed(subject.topic, msgId)) {
            return;
        }
        HistoryBuffer history = subject.history;
        int index = history == null ? -1 : history.indexOf(msgId);
        if (history != null && index >= 0) {
            if (!history.isExpired(index, nowMillis)) {
                select(new Found(new Selected.HistoryMessage(LiveMessageType.UPDATE, msgId, subject.head), msgId, 0));
            }
        } else if (!requireNonNull(subject.stored).direct()) {
            select(new Found(Selected.Snapshot.of(subject), msgId, 0));
        }
    }

    private void select(Found found) {
        page.add(found);
        charge.add(found.message());
    }

    @Nullable
    Found poll() {
        Found found = page.poll();
        if (found != null) {
            missing--;
            charge.remove(found.message());
        }
        return found;
    }

    List<Selected.Snapshot> upcomingSnapshots() {
        return Selected.firstSnapshots(page.stream().map(Found::message));
    }

    /** Frees the page. Its messages will be selected again. */
    void rewind() {
        for (Found last = page.pollLast(); last != null; last = page.pollLast()) {
            charge.remove(last.message());
            if (last.order() == 0) {
                msgIds.after = last.throughMsgId() - 1;
            } else {
                orders.after = last.order() - 1;
            }
        }
    }
}
