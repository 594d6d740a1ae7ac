package io.reprise.broker.engine.live;

import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.MirrorEvent;
import io.reprise.broker.model.live.MirrorPosition;
import io.reprise.broker.model.live.MirrorRequest;
import io.reprise.broker.model.live.MirrorSubscription;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A subscription to the snapshots of some topics and their removal. Its position is an {@link Update#order}.
 *
 * <ol>
 *   <li>A <em>pass</em> takes the subscriber from its position to the present. It sends the deletions since then, the snapshots that have
 *       changed, and the new position. If the deletions are no longer known, it sends a reset and all snapshots.
 *   <li>Later changes wait in the {@link MirrorBuffer}. If that overflows, another pass follows.
 * </ol>
 *
 * A value that has expired or gone before it is read is skipped, because its deletion or its successor is a later change. Thread-safe.
 */
final class MirrorStream extends PolledStream<MirrorEvent> implements MirrorSubscription {
    private final MirrorRequest request;
    private final Subjects subjects;
    private final long sequenceId;
    private final SubjectSearch search;
    private final MirrorBuffer buffer;
    private final SelectedPage snapshots;

    /** The reset, or a page of deletions. They precede the snapshots. */
    private final Deque<MirrorEvent> removals = new ArrayDeque<>(1);

    private @Nullable SubjectScan pass;

    /** The order through which the subscriber has all changes, once the pass has ended. */
    private long positionOrder;

    /** The pass has yet to send the deletions after this order. */
    private long deletionsAfterOrder;

    /** None of its subjects was deleted after this order. So deletions of other subjects alone never reset a connected mirror. */
    private long lastDeletionOrder;

    private boolean isIdle;

    /** Whether a pass may follow an overflow now. With conflation, it waits for the end of the interval. */
    private boolean isPassDue;

    MirrorStream(MirrorRequest request, Runnable onReady, StreamHost host, ClientCounters client, MemoryBudget memory) {
        super(request.clientName(), request.conflation(), onReady, host, client, memory);
        this.request = request;
        this.subjects = host.state().subjects();
        this.sequenceId = host.state().sequenceId();
        this.search = new SubjectSearch(subjects, request.filters());
        this.buffer = new MirrorBuffer(request.bufferMessages(), charge);
        this.snapshots = new SelectedPage(charge);
    }

    @Override
    List<TopicFilter> filters() {
        return request.filters();
    }

    @Override
    boolean wantsRetransmissions() {
        return false;
    }

    // ---- passes ----

    @Override
    void start() {
        MirrorPosition after = request.after();
        lastDeletionOrder = host.state().now().order();
        if (after != null && after.sequenceId() == sequenceId && after.changeNo() <= lastDeletionOrder) {
            beginPass(after.changeNo());
        } else {
            reset();
        }
    }

    private void beginPass(long afterOrder) {
        stopScans();
        clear();
        isPassDue = !isConflated();
        positionOrder = host.state().now().order();
        deletionsAfterOrder = lastDeletionOrder > afterOrder ? afterOrder : positionOrder;
        pass = new SubjectScan(subjects, search, 0, afterOrder, this::add);
        subjects.scans().add(pass);
    }

    private void reset() {
        beginPass(0);
        deletionsAfterOrder = positionOrder;
        removals.add(new MirrorEvent.Reset());
    }

    @Override
    void selectPage(PageNeed need) {
        if (pass == null) {
            beginPass(positionOrder);
        } else if (deletionsAfterOrder >= positionOrder) {
            host.state().selectPage(pass);
        } else if (subjects.deleted().knowsAllAfter(deletionsAfterOrder)) {
            selectDeletions();
        } else {
            reset();
        }
    }

    private void selectDeletions() {
        boolean hasMore = subjects.deleted().forEachAfter(deletionsAfterOrder, subjects.pageSize(), (topic, order) -> {
            deletionsAfterOrder = order;
            if (order <= positionOrder && search.matches(topic) && host.state().snapshot(topic) == null) {
                removals.add(new MirrorEvent.Deleted(topic, null));
            }
        });
        if (!hasMore) {
            deletionsAfterOrder = positionOrder;
        }
    }

    private synchronized void add(Selected snapshot) {
        if (isAlive()) {
            snapshots.add(snapshot);
        }
    }

    @Override
    synchronized void stopScans() {
        subjects.scans().remove(pass);
    }

    // ---- new changes ----

    @Override
    OfferResult offer(Update update) {
        return update.change() == Update.SnapshotChange.SET
                ? offer(new MirrorBuffer.Change(update.order(), update.topic(), update))
                : OfferResult.QUIETLY;
    }

    OfferResult offer(MirrorBuffer.Change change) {
        OfferResult result;
        synchronized (this) {
            if (!isAlive()) {
                return OfferResult.QUIETLY;
            }
            isIdle = false;
            lastDeletionOrder = change.update() == null ? change.order() : lastDeletionOrder;
            buffer.add(change, isConflated());
            result = !isConflated() && claimSignal() ? OfferResult.SIGNAL : OfferResult.QUIETLY;
        }
        startIntervalIfConflated();
        return result;
    }

    @Override
    boolean flushConflated() {
        buffer.flushConflated();
        isPassDue = buffer.hasOverflowed();
        return true;
    }

    /** A pass makes up for any change, so all are dropped. */
    @Override
    public synchronized int dropDirect() {
        int dropped = buffer.size();
        if (dropped > 0) {
            buffer.overflow();
            isPassDue = true;
        }
        return dropped;
    }

    @Override
    synchronized void erase(Predicate<Content> erased) {
        snapshots.erase(erased);
        buffer.erase(erased);
        closeChargeIfDrained();
    }

    @Override
    boolean advanceIdlePosition(PublishPoint now) {
        if (pass != null || buffer.size() > 0 || buffer.hasOverflowed() || positionOrder == now.order()) {
            return false;
        }
        positionOrder = now.order();
        isIdle = true;
        return true;
    }

    @Override
    void clear() {
        removals.clear();
        snapshots.clear();
        buffer.clear();
    }

    // ---- the subscriber's side ----

    @Override
    public synchronized Optional<MirrorPosition> idlePosition() {
        return isIdle && !isOver() ? Optional.of(position(positionOrder)) : Optional.empty();
    }

    @Override
    boolean hasEvents() {
        return pass == null && buffer.hasReady();
    }

    @Override
    @Nullable
    Object takeNext() {
        if (pass != null) {
            return takeFrom(pass);
        }
        if (buffer.hasOverflowed()) {
            return isPassDue ? PageNeed.SCAN : null;
        }
        MirrorBuffer.Change change = buffer.poll();
        if (change == null) {
            return null;
        }
        positionOrder = change.order();
        return change.update() == null
                ? new MirrorEvent.Deleted(change.topic(), position(positionOrder))
                : change.update();
    }

    private Object takeFrom(SubjectScan running) {
        if (!removals.isEmpty()) {
            return removals.remove();
        }
        if (!snapshots.isEmpty()) {
            return snapshots.take();
        }
        if (!running.isFinished()) {
            return PageNeed.SCAN;
        }
        pass = null;
        return new MirrorEvent.Synced(position(positionOrder));
    }

    @Override
    @Nullable
    MirrorEvent read(Object item) {
        LiveEventReader reader = host.reader();
        try {
            if (item instanceof Update update) {
                return reader.isExpired(update) ? null : value(reader.read(update, 0), position(update.order()));
            }
            if (item instanceof Selected.Snapshot snapshot) {
                LiveEvent.Received received = reader.read(snapshot, this::upcomingSnapshots);
                return received == null ? null : value(received, null);
            }
            return (MirrorEvent) item;
        } catch (BrokenStreamException e) {
            if (!e.isDeleted()) {
                throw e;
            }
            return null;
        }
    }

    private MirrorEvent value(LiveEvent.Received received, @Nullable MirrorPosition position) {
        client.deliveredLive(received.message().guaranteed());
        return new MirrorEvent.Value(received.type(), received.message(), position);
    }

    private synchronized List<Selected.Snapshot> upcomingSnapshots() {
        return snapshots.upcomingSnapshots();
    }

    private MirrorPosition position(long order) {
        return new MirrorPosition(sequenceId, order);
    }
}
