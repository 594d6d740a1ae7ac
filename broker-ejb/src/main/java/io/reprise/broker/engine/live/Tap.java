package io.reprise.broker.engine.live;

import io.reprise.broker.engine.access.Revocable;
import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.deliver.read.ScatteredReader;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryHolder;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.model.topic.FilterSet;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A best-effort topic subscriber without a queue, whose filters can change. The {@link LiveLoop} fills its buffer, and
 * its consumer empties it. Its monitor guards the buffer, and is never held during reads or callbacks.
 */
public final class Tap extends Subscriber implements LiveTap, Revocable, MemoryHolder {
    private static final int MAX_MESSAGES = 20_000;
    private static final long MAX_BYTES = 16_000_000;

    private final StreamHost host;
    private final Runnable onReady;
    private final ClientCounters client;
    private final Consumer<TopicFilter> check;
    private final BufferMemoryUsage charge;
    private Deque<Update> buffer = new ArrayDeque<>(2);

    /** The changes whose retained messages the consumer has not finished reading, oldest first. */
    private final Deque<Cursor> unread = new ArrayDeque<>(1);

    private volatile List<TopicFilter> filters = List.of();

    /** The filters that select guaranteed messages; null if all filters do. */
    private @Nullable FilterSet guaranteed;

    private long bytes;
    private long lastOrder;
    private boolean hasDropped;
    private @Nullable BrokerException endCause;
    private boolean closed;

    Tap(StreamHost host, Runnable onReady, ClientCounters client, Consumer<TopicFilter> check, MemoryBudget memory) {

        this.host = host;
        this.onReady = onReady;
        this.client = client;
        this.check = check;
        this.charge = new BufferMemoryUsage(memory.open(MemoryUse.LIVE, this));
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
        FilterSet selection = directOnly.isEmpty() ? null : new FilterSet(all);
        // One step, so that no message falls between the retained messages and the new filters.
        return host.loop().call(() -> {
            host.state().changeFilters(this, () -> setFilters(combinedFilters, selection));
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

    private synchronized void setFilters(List<TopicFilter> combinedFilters, @Nullable FilterSet selection) {
        filters = combinedFilters;
        guaranteed = selection;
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
        if (hasEnded() || (update.isGuaranteed() && !wantsGuaranteed(update.topic()))) {
            return OfferResult.QUIETLY;
        }
        boolean wasEmpty = buffer.isEmpty();
        while (!buffer.isEmpty() && (buffer.size() >= MAX_MESSAGES || bytes + update.sizeBytes() > MAX_BYTES)) {
            removeOldest(false);
            countDropped();
        }
        buffer.add(update);
        charge.add(update);
        bytes += update.sizeBytes();
        lastOrder = update.order();
        return wasEmpty ? OfferResult.SIGNAL : OfferResult.QUIETLY;
    }

    private boolean wantsGuaranteed(String topic) {
        return guaranteed == null || guaranteed.matches(TopicName.of(topic));
    }

    @Override
    synchronized void erase(Predicate<Update> erased) {
        buffer.stream().filter(erased).forEach(update -> {
            bytes -= update.sizeBytes();
            charge.remove(update, false);
        });
        buffer.removeIf(erased);
    }

    private Update removeOldest(boolean taken) {
        Update oldest = buffer.remove();
        hasDropped |= !taken;
        bytes -= oldest.sizeBytes();
        charge.remove(oldest, taken);
        return oldest;
    }

    private int clearBuffer() {
        int cleared = buffer.size();
        while (!buffer.isEmpty()) {
            removeOldest(false);
        }
        buffer = new ArrayDeque<>(2);
        return cleared;
    }

    private void releaseMemory() {
        clearBuffer();
        unread.forEach(Cursor::clear);
        charge.close();
    }

    /** Drops guaranteed messages too, because a tap delivers at most once. */
    @Override
    public synchronized int dropDirect() {
        int dropped = clearBuffer();
        host.counters().directDiscards.add(dropped);
        client.directDiscarded(dropped);
        return dropped;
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

    private void countDropped() {
        host.counters().directDiscards.add(1);
        client.directDiscarded(1);
    }

    @Override
    public LiveEvent.@Nullable Received poll() {
        for (Update next = take(); next != null; next = take()) {
            if (host.reader().isExpired(next)) {
                continue;
            }
            try {
                LiveEvent.Received received = host.reader().read(next, 0);
                client.deliveredLive(next.isGuaranteed());
                return received;
            } catch (BrokenStreamException unreadable) {
                countDropped();
            }
        }
        return null;
    }

    private synchronized @Nullable Update take() {
        requireAlive();
        unread.removeIf(Cursor::isFinished);
        Update next = buffer.peek();
        if (next == null || (!unread.isEmpty() && next.order() > unread.element().order)) {
            return null;
        }
        return removeOldest(true);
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
        private final long order = lastOrder;
        private final long throughMsgId = host.state().lastMsgId();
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
            return throughMsgId;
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
                return selected.values().stream()
                        .limit(ScatteredReader.MAX_MESSAGES)
                        .toList();
            }
        }

        private LiveEvent.@Nullable Received read(Selected.Snapshot snapshot) {
            try {
                return host.reader().read(snapshot, this::upcoming);
            } catch (BrokenStreamException e) {
                if (!e.isDeleted()) {
                    throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, String.valueOf(e.getMessage()), e);
                }
                host.loop().runBetweenEvents(() -> selectReplacement(snapshot));
                return null;
            }
        }

        /** The newer snapshot follows as an update. A tap that drops updates gets it now instead, or it might never see the subject. */
        private void selectReplacement(Selected.Snapshot deleted) {
            String topic = deleted.subject().topic;
            Selected.Snapshot current = host.state().snapshot(topic);
            synchronized (Tap.this) {
                if (hasDropped
                        && current != null
                        && current.msgId() != deleted.msgId()
                        && (current.subject().hasDirectSnapshot() || wantsGuaranteed(topic))) {
                    erase(update -> update.topic().equals(topic));
                    add(current);
                }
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
