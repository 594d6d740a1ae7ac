package io.reprise.broker.engine.live;

import io.reprise.broker.engine.access.Revocable;
import io.reprise.broker.engine.client.ClientCounters;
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
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A best-effort topic subscriber without a queue, whose filters can change. The {@link LiveLoop} fills its buffer, and
 * its consumer empties it. Its monitor guards the buffer, and is never held during reads or callbacks.
 */
public final class Tap extends Subscriber implements LiveTap, Revocable, MemoryHolder {
    private static final int MAX_MESSAGES = 20_000;
    private static final long MAX_BYTES = 16_000_000;

    private final LiveLoop loop;
    private final LiveState state;
    private final StreamHost host;
    private final Runnable onReady;
    private final ClientCounters client;
    private final Consumer<TopicFilter> check;
    private final BufferMemoryUsage charge;
    private Deque<Update> buffer = new ArrayDeque<>(2);

    /** The retained messages that the consumer has not finished reading, which count against the memory budget. */
    private final Set<InitialMessages> charged = Collections.newSetFromMap(new IdentityHashMap<>(1));

    /** Used only by the consumer. */
    private final Deque<Cursor> unread = new ArrayDeque<>(1);

    private volatile List<TopicFilter> filters = List.of();

    /** The filters that select guaranteed messages; null if all filters do. */
    private @Nullable FilterSet guaranteed;

    private long bytes;
    private long lastOrder;
    private long orderAtChange;
    private @Nullable BrokerException endCause;
    private boolean closed;

    Tap(
            LiveLoop loop,
            LiveState state,
            StreamHost host,
            Runnable onReady,
            ClientCounters client,
            Consumer<TopicFilter> check,
            MemoryBudget memory) {
        this.loop = loop;
        this.state = state;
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
        InitialMessages initial =
                loop.call(() -> state.changeFilters(this, () -> setFilters(combinedFilters, selection), snapshots));
        Cursor cursor = new Cursor(initial, orderAtChange);
        if (!cursor.isFinished()) {
            unread.add(cursor);
            charge(initial);
        }
        return cursor;
    }

    private synchronized void charge(InitialMessages snapshots) {
        if (!hasEnded() && charged.add(snapshots)) {
            charge.add(snapshots);
        }
    }

    private synchronized void advanced(InitialMessages snapshots, boolean finished) {
        charge.initialTaken();
        if (finished && charged.remove(snapshots)) {
            charge.remove(snapshots);
        }
    }

    private synchronized void setFilters(List<TopicFilter> combinedFilters, @Nullable FilterSet selection) {
        filters = combinedFilters;
        guaranteed = selection;
        orderAtChange = lastOrder;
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
        if (hasEnded()
                || (update.isGuaranteed() && guaranteed != null && !guaranteed.matches(TopicName.of(update.topic())))) {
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
        charged.forEach(charge::remove);
        charged.clear();
        charge.close();
    }

    /** Drops guaranteed messages too, because a tap delivers at most once. */
    @Override
    public synchronized int dropDirect() {
        int dropped = clearBuffer();
        host.countDiscarded(dropped);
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
        host.countDiscarded(1);
        client.directDiscarded(1);
    }

    @Override
    public LiveEvent.@Nullable Received poll() {
        unread.removeIf(Cursor::isFinished);
        long throughOrder = unread.isEmpty() ? Long.MAX_VALUE : unread.element().order;
        for (Update next = take(throughOrder); next != null; next = take(throughOrder)) {
            if (host.isExpired(next)) {
                continue;
            }
            try {
                LiveEvent.Received received = host.read(next, 0);
                client.deliveredLive(next.isGuaranteed());
                return received;
            } catch (BrokenStreamException unreadable) {
                countDropped();
            }
        }
        return null;
    }

    private synchronized @Nullable Update take(long throughOrder) {
        requireAlive();
        Update next = buffer.peek();
        if (next == null || next.order() > throughOrder) {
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
        loop.submit(() -> state.unsubscribe(this));
    }

    private final class Cursor implements Snapshots {
        private final Deque<InitialMessages.Snapshot> remaining;
        private final InitialMessages initial;
        private final long order;

        Cursor(InitialMessages initial, long order) {
            this.initial = initial;
            this.order = order;
            this.remaining = initial.messages().stream()
                    .map(InitialMessages.Snapshot.class::cast)
                    .sorted(Comparator.comparing(snapshot -> snapshot.subject().topic))
                    .collect(Collectors.toCollection(ArrayDeque::new));
        }

        @Override
        public long throughMsgId() {
            return initial.throughMsgId();
        }

        @Override
        public boolean isFinished() {
            return remaining.isEmpty();
        }

        @Override
        public @Nullable LiveMessage next() {
            requireAlive();
            try {
                while (!remaining.isEmpty()) {
                    LiveEvent.Received received = host.read(remaining.remove(), topic -> true);
                    if (received != null) {
                        client.deliveredLive(received.message().guaranteed());
                        return received.message();
                    }
                }
                return null;
            } catch (BrokenStreamException e) {
                throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, String.valueOf(e.getMessage()), e);
            } finally {
                advanced(initial, isFinished());
            }
        }

        @Override
        public void discard() {
            remaining.clear();
            advanced(initial, true);
        }
    }
}
