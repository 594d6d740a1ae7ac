package io.reprise.broker.engine.live;

import static java.util.Objects.requireNonNull;

import io.reprise.broker.model.live.LiveMessageType;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A run of direct messages that a {@link LiveStream} has missed. It finds those that are still snapshots, in the order of their publication,
 * and holds one page of them.
 *
 * <p>For example, a subscriber has missed three direct prices of tea. It gets the third, or none if a fourth has replaced that. Guarded by
 * the stream's monitor.
 */
final class DirectRange {
    private final LiveMessageType type;
    private final BufferMemoryUsage charge;
    private final Deque<Found> page = new ArrayDeque<>(1);
    private long afterOrder;
    private long throughOrder;
    private long unfound;

    /** @param point its order, and the newest stored message when it was published */
    record Found(LiveMessageType type, Selected.Snapshot snapshot, PublishPoint point) {}

    private DirectRange(LiveMessageType type, long afterOrder, long throughOrder, BufferMemoryUsage charge) {
        this.charge = charge;
        this.type = type;
        this.afterOrder = afterOrder;
        this.throughOrder = throughOrder;
    }

    /** Programs empty their table when snapshots begin, so these have the type {@code RECOVERED}. */
    static DirectRange whileDisconnected(long afterOrder, long throughOrder, BufferMemoryUsage charge) {
        return new DirectRange(LiveMessageType.RECOVERED, afterOrder, throughOrder, charge);
    }

    /** Returns an empty range, to which a buffer adds the messages that it drops. */
    static DirectRange ofDropped(BufferMemoryUsage charge) {
        return new DirectRange(LiveMessageType.UPDATE, Long.MAX_VALUE, 0, charge);
    }

    void add(Update dropped) {
        afterOrder = Math.min(afterOrder, dropped.order() - 1);
        throughOrder = Math.max(throughOrder, dropped.order());
        unfound++;
    }

    /** Returns the number of dropped messages that the subscriber will not get, once that is known, and only once. */
    long takeLost() {
        if (afterOrder < throughOrder) {
            return 0;
        }
        long lost = Math.max(0, unfound);
        unfound = 0;
        return lost;
    }

    boolean needsPage() {
        return page.isEmpty() && afterOrder < throughOrder;
    }

    boolean isFinished() {
        return page.isEmpty() && afterOrder >= throughOrder;
    }

    /** For a few subjects it examines those, and for many the VPN's direct snapshots. Needs the lock of the {@link LiveLoop}. */
    void selectPage(Subjects subjects, SubjectSearch search) {
        Collection<Subject> few = search.findIfFew();
        if (few != null) {
            few.stream()
                    .filter(subject -> subject.snapshotOrder > afterOrder
                            && subject.snapshotOrder <= throughOrder
                            && subject.hasDirectSnapshot())
                    .sorted(Comparator.comparingLong(subject -> subject.snapshotOrder))
                    .forEach(subject ->
                            select(requireNonNull(subjects.snapshots().directAfter(subject.snapshotOrder - 1))
                                    .value()));
            afterOrder = throughOrder;
        }
        for (int i = 0; i < subjects.pageSize() && afterOrder < throughOrder; i++) {
            IdIndex.Item<SnapshotMemory.Direct> next = subjects.snapshots().directAfter(afterOrder);
            afterOrder = next == null ? throughOrder : next.id();
            if (next != null
                    && next.id() <= throughOrder
                    && next.value().subject().hasVisibleSnapshot()
                    && search.matches(next.value().subject().topic)) {
                select(next.value());
            }
        }
    }

    private void select(SnapshotMemory.Direct direct) {
        PublishPoint point = new PublishPoint(direct.afterMsgId(), direct.subject().snapshotOrder);
        Found found = new Found(type, Selected.Snapshot.of(direct.subject()), point);
        page.add(found);
        charge.add(found.snapshot());
        unfound--;
    }

    /** Takes the next snapshot if it was published before a guaranteed message. */
    @Nullable
    Found pollBefore(long msgId) {
        Found next = page.peek();
        if (next == null || next.point().msgId() >= msgId) {
            return null;
        }
        charge.remove(page.remove().snapshot());
        return next;
    }

    List<Selected.Snapshot> upcomingSnapshots() {
        return Selected.firstSnapshots(page.stream().map(Found::snapshot));
    }

    void erase(Predicate<Content> erased) {
        Predicate<Found> isErased = found -> found.snapshot().holds(erased);
        page.stream().filter(isErased).forEach(found -> charge.remove(found.snapshot()));
        page.removeIf(isErased);
    }

    /** Gives up the rest, which then counts as lost. */
    void abandon() {
        unfound += page.size();
        page.forEach(found -> charge.remove(found.snapshot()));
        page.clear();
        afterOrder = throughOrder;
    }
}
