package io.reprise.broker.engine.live;

import io.reprise.broker.engine.access.Revocable;
import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryHolder;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A best-effort topic subscriber without a queue, whose filters can change. The {@link LiveLoop} fills its buffer, and
 * its consumer empties it. After an overflow it catches up through a {@link TapGap}. Its monitor guards the buffer, is taken after the
 * loop's lock, and is never held during reads or callbacks.
 */
public final class Tap extends Subscriber implements LiveTap, Revocable, MemoryHolder {
    private final StreamHost host;
    private final Runnable onReady;
    private final ClientCounters client;
    private final Consumer<TopicFilter> check;
    private final Consumer<List<TopicFilter>> awaitSends;
    private final BufferMemoryUsage charge;
    private final TapBuffer buffer;

    /** The changes whose retained messages the consumer has not finished reading, oldest first. */
    private final Deque<Cursor> unread = new ArrayDeque<>(1);

    private volatile List<TopicFilter> filters = List.of();

    private TapFilters periods = new TapFilters();
    private boolean hasDirectOnly;
    private @Nullable BrokerException endCause;
    private boolean closed;

    Tap(
            StreamHost host,
            Runnable onReady,
            ClientCounters client,
            Consumer<TopicFilter> check,
            Consumer<List<TopicFilter>> awaitSends,
            MemoryBudget memory) {

        this.host = host;
        this.onReady = onReady;
        this.client = client;
        this.check = check;
        this.awaitSends = awaitSends;
        this.charge = new BufferMemoryUsage(memory.open(MemoryUse.LIVE, this));
        this.buffer = new TapBuffer(charge, this::countLost);
        client.subscribed();
    }

    /** Throws if the client may no longer subscribe to one of its filters. */
    public void checkAccess() {
        filters.forEach(check);
    }

    @Override
    public Snapshots change(List<TopicFilter> all, List<TopicFilter> directOnly, List<TopicFilter> snapshots) {
        requireAlive();
        List<TopicFilter> combinedFilters =
                Stream.concat(all.stream(), directOnly.stream()).distinct().toList();
        combinedFilters.forEach(check);
        snapshots.forEach(check);
        Set<TopicFilter> current = Set.copyOf(filters);
        awaitSends.accept(
                Stream.concat(snapshots.stream(), combinedFilters.stream().filter(filter -> !current.contains(filter)))
                        .toList());
        Set<TopicFilter> guaranteed = Set.copyOf(all);
        // One step, so that no message falls between the retained messages and the new filters.
        return host.loop().call(() -> {
            host.state().changeFilters(this, () -> setFilters(combinedFilters, guaranteed));
            return startCursor(snapshots);
        });
    }

    private synchronized Cursor startCursor(List<TopicFilter> snapshots) {
        Cursor cursor = new Cursor(snapshots);
        cursor.selectPage();
        if (!cursor.isFinished()) {
            unread.add(cursor);
        }
        return cursor;
    }

    @Override
    synchronized void stopScans() {
        unread.forEach(Cursor::stopScan);
    }

    private synchronized void setFilters(List<TopicFilter> combinedFilters, Set<TopicFilter> guaranteed) {
        filters = combinedFilters;
        periods = periods.change(combinedFilters, guaranteed, host.state().now());
        hasDirectOnly = guaranteed.size() < combinedFilters.size();
    }

    @Override
    List<TopicFilter> filters() {
        return filters;
    }

    @Override
    boolean wantsRetransmissions() {
        return false;
    }

    @Override
    synchronized OfferResult offer(Update update) {
        boolean isWanted = !hasDirectOnly
                || !update.isGuaranteed()
                || periods.wantsGuaranteed(update.topic(), update.throughMsgId());
        return isWanted && !hasEnded() && buffer.add(update) ? OfferResult.SIGNAL : OfferResult.QUIETLY;
    }

    @Override
    synchronized void erase(Predicate<Content> erased) {
        buffer.erase(update -> erased.test(update.content()));
    }

    private void releaseMemory() {
        buffer.close();
        unread.forEach(Cursor::clear);
        charge.close();
    }

    /** Drops guaranteed messages too, because a tap delivers at most once. */
    @Override
    public synchronized int dropDirect() {
        return buffer.dropAll();
    }

    @Override
    public boolean isClientAtFault() {
        return true;
    }

    @Override
    public void shed(String reason) {
        if (end(ErrorCode.BACK_PRESSURE, "did not keep up: " + reason)) {
            signal();
        }
    }

    private void countLost(long messages) {
        host.counters().directDiscards.add(messages);
        client.directDiscarded(messages);
    }

    @Override
    public LiveEvent.@Nullable Received poll() {
        int pages = 0;
        TapBuffer.Item item = take();
        while (item != null) {
            if (!(item instanceof TapGap)) {
                LiveEvent.Received received = read(item);
                if (received != null) {
                    client.deliveredLive(received.message().guaranteed());
                    return received;
                }
                item = take();
            } else if (pages++ >= MAX_PAGES_PER_POLL && mayYield()) {
                signal();
                return null;
            } else {
                item = host.loop().callBetweenEvents(this::selectAndTake).orElse(null);
            }
        }
        return null;
    }

    /** After an empty poll, the consumer sends its retained messages, which must not overtake earlier ones. */
    private synchronized boolean mayYield() {
        return unread.isEmpty();
    }

    /** Selects a page of both gaps if need be, and takes in the same step. A busy loop would otherwise open a new gap each time. */
    private synchronized Optional<TapBuffer.Item> selectAndTake() {
        TapBuffer.Item item = take();
        for (int i = 0; i < 2 && item instanceof TapGap gap; i++) {
            host.state().selectPage(gap, periods, limit());
            item = take();
        }
        return Optional.ofNullable(item);
    }

    /** See {@link TapBuffer#take}. */
    private synchronized TapBuffer.@Nullable Item take() {
        requireAlive();
        unread.removeIf(Cursor::isFinished);
        return buffer.take(limit());
    }

    private PublishPoint limit() {
        return unread.isEmpty() ? PublishPoint.END : unread.element().point;
    }

    private LiveEvent.@Nullable Received read(TapBuffer.Item item) {
        try {
            if (item instanceof Update update) {
                return host.reader().isExpired(update) ? null : host.reader().read(update, 0);
            }
            return readFound((TapGap.Found) item);
        } catch (BrokenStreamException unreadable) {
            countLost(1);
            if (item instanceof TapGap.Found && !unreadable.isDeleted()) {
                skipGap();
            }
            return null;
        }
    }

    private LiveEvent.@Nullable Received readFound(TapGap.Found found) {
        if (found.message() instanceof Selected.HistoryMessage recent) {
            return host.reader().read(recent, () -> 0);
        }
        LiveEvent.Received snapshot = host.reader().read((Selected.Snapshot) found.message(), this::upcomingSnapshots);
        return snapshot == null
                ? null
                : new LiveEvent.Received(
                        LiveMessageType.UPDATE, snapshot.message(), 0, OptionalLong.of(found.throughMsgId()));
    }

    private synchronized List<Selected.Snapshot> upcomingSnapshots() {
        return buffer.upcomingSnapshots();
    }

    /** Direct messages must keep flowing while the database is unavailable. */
    private synchronized void skipGap() {
        buffer.skipGap();
    }

    private synchronized void requireAlive() {
        if (endCause != null) {
            throw endCause;
        }
    }

    @Override
    boolean end(String reason) {
        return end(ErrorCode.VPN_DOWN, reason);
    }

    private synchronized boolean end(ErrorCode code, String reason) {
        if (hasEnded()) {
            return false;
        }
        endCause = new BrokerException(code, reason);
        releaseMemory();
        return true;
    }

    @Override
    public void revoke(String reason) {
        if (end(ErrorCode.ACCESS_DENIED, reason)) {
            signal();
        }
    }

    @Override
    public synchronized boolean hasEnded() {
        return closed || endCause != null;
    }

    @Override
    void signal() {
        onReady.run();
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            releaseMemory();
        }
        client.unsubscribed();
        host.unsubscribe(this);
    }

    /** Holds a page of snapshots, and those of later subjects that have changed. Guarded by the tap's monitor. */
    private final class Cursor implements Snapshots {
        private final NavigableMap<String, Selected.Snapshot> selected = new TreeMap<>();
        private final PublishPoint point = host.state().now();
        private final SubjectScan scan;
        private boolean isDiscarded;

        Cursor(List<TopicFilter> snapshots) {
            Subjects subjects = host.state().subjects();
            scan = new SubjectScan(
                    subjects,
                    new SubjectSearch(subjects, snapshots),
                    0,
                    0,
                    message -> add((Selected.Snapshot) message));
        }

        private void add(Selected.Snapshot snapshot) {
            synchronized (Tap.this) {
                if (!hasEnded()) {
                    selected.put(snapshot.subject().topic, snapshot);
                    charge.add(snapshot);
                }
            }
        }

        void selectPage() {
            if (!hasEnded()) {
                host.state().selectPage(scan);
            }
        }

        void stopScan() {
            host.state().subjects().scans().remove(scan);
        }

        void clear() {
            selected.values().forEach(charge::remove);
            selected.clear();
        }

        @Override
        public long throughMsgId() {
            return point.msgId();
        }

        @Override
        public boolean isFinished() {
            synchronized (Tap.this) {
                // After the broker has ended the tap, the next read reports why.
                return isDiscarded || closed || (endCause == null && scan.isFinished() && selected.isEmpty());
            }
        }

        @Override
        public @Nullable LiveMessage next() {
            while (!isFinished()) {
                Selected.Snapshot snapshot = takeFirst();
                if (snapshot == null) {
                    host.loop().runBetweenEvents(this::selectPage);
                    continue;
                }
                LiveEvent.Received received = read(snapshot);
                if (received != null) {
                    client.deliveredLive(received.message().guaranteed());
                    return received.message();
                }
            }
            return null;
        }

        private Selected.@Nullable Snapshot takeFirst() {
            synchronized (Tap.this) {
                requireAlive();
                if (selected.isEmpty() || !scan.hasPassed(selected.firstKey())) {
                    return null;
                }
                Selected.Snapshot first = selected.pollFirstEntry().getValue();
                charge.remove(first);
                return first;
            }
        }

        private List<Selected.Snapshot> upcoming() {
            synchronized (Tap.this) {
                return Selected.firstSnapshots(selected.values().stream());
            }
        }

        private LiveEvent.@Nullable Received read(Selected.Snapshot snapshot) {
            try {
                return host.reader().read(snapshot, this::upcoming);
            } catch (BrokenStreamException e) {
                if (!e.isDeleted()) {
                    throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, String.valueOf(e.getMessage()), e);
                }
                // The newer snapshot follows as an update.
                return null;
            }
        }

        @Override
        public void discard() {
            host.loop().runBetweenEvents(this::stopScan);
            synchronized (Tap.this) {
                isDiscarded = true;
                clear();
            }
        }
    }
}
