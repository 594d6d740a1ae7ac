package io.reprise.broker.engine.live;

import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.spi.MarkedSubscription;
import io.reprise.broker.model.spi.StreamPosition;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A subscription to all messages of some topics, without a queue. New messages wait in its {@link StreamBuffer}, its {@link StreamCursor}
 * selects earlier ones, and its {@link StreamQueue} puts both in order. Thread-safe.
 */
final class LiveStream extends PolledStream<LiveEvent> implements MarkedSubscription {
    private final LiveRequest request;
    private final StreamBuffer buffer;
    private final StreamQueue queue;
    private final StreamCursor cursor;
    private final DirectMark mark;

    LiveStream(LiveRequest request, Runnable onReady, StreamHost host, ClientCounters client, MemoryBudget memory) {
        super(request.clientName(), request.conflation(), onReady, host, client, memory);
        this.request = request;
        this.buffer = new StreamBuffer(request, charge, this::countDropped);
        this.queue = new StreamQueue(buffer, charge);
        this.cursor = new StreamCursor(request, queue, this::add, host.state());
        this.mark = new DirectMark(host.state().sequenceId());
    }

    @Override
    List<TopicFilter> filters() {
        return request.filters();
    }

    /** With conflation, a retransmission would replace a newer message of its subject. */
    @Override
    boolean wantsRetransmissions() {
        return request.start() instanceof LiveStart.Nothing && !isConflated();
    }

    @Override
    void start() {
        cursor.start(request.start());
    }

    /** A scan also selects a message when its subject is about to change. */
    private synchronized void add(Selected message) {
        if (isAlive()) {
            queue.add(message);
        }
    }

    @Override
    void stopScans() {
        cursor.close();
    }

    @Override
    OfferResult offer(Update update) {
        OfferResult result;
        synchronized (this) {
            if (!isAlive()) {
                return OfferResult.QUIETLY;
            }
            queue.noteChange(update);
            if (queue.isBehind()) {
                buffer.pass(update);
            } else if (!(isConflated() ? buffer.conflate(update) : buffer.add(update))) {
                queue.setBehind(true);
                cursor.fallBehind(update);
            }
            result = !buffer.isEmpty() && claimSignal() ? OfferResult.SIGNAL : OfferResult.QUIETLY;
        }
        startIntervalIfConflated();
        return result;
    }

    @Override
    synchronized void erase(Predicate<Content> erased) {
        queue.erase(erased);
        closeChargeIfDrained();
    }

    private void countDropped() {
        host.counters().directDiscards.increment();
        client.directDiscarded(1);
    }

    @Override
    public synchronized int dropDirect() {
        return buffer.dropDirect();
    }

    @Override
    boolean flushConflated() {
        return buffer.flushConflated() || queue.isBehind();
    }

    @Override
    boolean advanceIdlePosition(PublishPoint now) {
        return queue.advanceIdlePosition(now.msgId());
    }

    @Override
    public synchronized OptionalLong idlePosition() {
        return isOver() ? OptionalLong.empty() : queue.idlePosition();
    }

    @Override
    public int markAt(long msgId) {
        return mark.at(msgId);
    }

    @Override
    public void skipThrough(StreamPosition position) {
        mark.resume(position);
    }

    @Override
    boolean hasEvents() {
        return queue.hasEvents();
    }

    @Override
    void clear() {
        queue.clear();
    }

    @Override
    @Nullable
    Object takeNext() {
        return queue.take();
    }

    @Override
    void selectPage(PageNeed need) {
        switch (need) {
            case SCAN -> cursor.selectPage();
            case DIRECT_RANGE -> cursor.selectPage(queue.directRange());
        }
    }

    @Override
    @Nullable
    LiveEvent read(Object item) {
        if (item instanceof LiveEvent.Recovered recovered) {
            (recovered.complete() ? host.counters().completeRecoveries : host.counters().incompleteRecoveries)
                    .increment();
            return recovered;
        }
        if (item instanceof LiveEvent.Begun begun) {
            mark.started(startPoint());
            return begun;
        }
        try {
            LiveEvent.Received received = readMessage(item);
            if (received != null) {
                client.deliveredLive(received.message().guaranteed());
            }
            return received;
        } catch (BrokenStreamException e) {
            if (!e.isDeleted() || !inLoop(() -> continueWithout(item, e))) {
                throw e;
            }
            return null;
        }
    }

    private LiveEvent.@Nullable Received readMessage(Object item) {
        LiveEventReader reader = host.reader();
        if (item instanceof Update update) {
            if (!update.isGuaranteed() && update.change() == Update.SnapshotChange.SET) {
                mark.delivered(new PublishPoint(update.throughMsgId(), update.order()));
            }
            return reader.isExpired(update) ? null : reader.read(update, takeDiscarded());
        }
        if (item instanceof Selected.Snapshot snapshot) {
            LiveEvent.Received received = reader.read(snapshot, this::upcomingSnapshots);
            if (received != null && !received.message().guaranteed()) {
                mark.deliveredInStart();
            }
            return received;
        }
        if (item instanceof DirectRange.Found found) {
            return readDirect(found);
        }
        return reader.read((Selected.HistoryMessage) item, this::takeDiscarded);
    }

    private LiveEvent.@Nullable Received readDirect(DirectRange.Found found) {
        if (found.type() == LiveMessageType.RECOVERED && mark.wasDelivered(found, startPoint())) {
            return null;
        }
        LiveEvent.Received received = host.reader().read(found, this::upcomingDirectSnapshots, this::takeDiscarded);
        if (received == null) {
            countLost(found);
        } else {
            mark.delivered(found.point());
        }
        return received;
    }

    private synchronized PublishPoint startPoint() {
        return cursor.startPoint();
    }

    /** Makes up for a message that was deleted before it was read. Throws the failure if that is not possible. */
    private void continueWithout(Object item, BrokenStreamException failure) {
        if (item instanceof Selected.Snapshot) {
            cursor.snapshotLost();
        } else if (item instanceof DirectRange.Found found) {
            countLost(found);
        } else if (item instanceof Selected.HistoryMessage message && message.type() == LiveMessageType.HISTORICAL) {
            throw failure;
        } else {
            cursor.resync();
        }
    }

    private synchronized List<Selected.Snapshot> upcomingSnapshots() {
        return queue.upcomingSnapshots();
    }

    private synchronized List<Selected.Snapshot> upcomingDirectSnapshots() {
        return queue.directRange().upcomingSnapshots();
    }

    private synchronized void countLost(DirectRange.Found found) {
        buffer.lost(found);
    }

    private synchronized long takeDiscarded() {
        return buffer.takeDiscarded();
    }
}
