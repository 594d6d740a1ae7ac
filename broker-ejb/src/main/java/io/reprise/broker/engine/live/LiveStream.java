package io.reprise.broker.engine.live;

import io.reprise.broker.engine.access.Revocable;
import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryHolder;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A topic subscription without a queue. The {@link LiveLoop} fills its buffer, and the subscriber's thread empties it, asks the
 * {@link StreamCursor} for earlier messages, and reads the content. Thread-safe. The monitor is taken after the loop's lock, and is never
 * held during a read or the subscriber's callback.
 */
final class LiveStream extends Subscriber implements LiveSubscription, Revocable, MemoryHolder {

    private static final System.Logger LOG = SafeLogger.of(LiveStream.class);

    private enum State {
        /** New messages can arrive. */
        ALIVE,
        /** No new messages arrive, but buffered ones can still be polled. */
        ENDED,
        /** Nothing can be polled. */
        OVER
    }

    private final LiveRequest request;
    private final Runnable onReady;
    private final StreamHost host;
    private final ClientCounters client;
    private final BufferMemoryUsage charge;
    private final StreamBuffer buffer;
    private final StreamQueue queue;
    private final StreamCursor cursor;
    private final boolean isConflated;

    private State state = State.ALIVE;
    private String endReason = "";
    private boolean hasBegun;
    private OptionalLong idlePosition = OptionalLong.empty();
    private boolean needsSignal = true;
    private boolean isIntervalRunning;

    LiveStream(LiveRequest request, Runnable onReady, StreamHost host, ClientCounters client, MemoryBudget memory) {
        this.request = request;
        this.onReady = onReady;
        this.host = host;
        this.client = client;
        this.charge = new BufferMemoryUsage(memory.open(MemoryUse.LIVE, this));
        this.buffer = new StreamBuffer(request.bufferMessages(), request.bufferBytes(), charge);
        this.queue = new StreamQueue(buffer, charge);
        this.cursor = new StreamCursor(this, host.state());
        this.isConflated = !request.conflation().isZero();
        client.subscribed();
    }

    @Override
    List<TopicFilter> filters() {
        return request.filters();
    }

    boolean isConflated() {
        return isConflated;
    }

    /** With conflation, a retransmission would replace a newer message of its subject. */
    @Override
    boolean wantsRetransmissions() {
        return request.start() instanceof LiveStart.Nothing && !isConflated;
    }

    synchronized boolean isAlive() {
        return state == State.ALIVE;
    }

    // ---- called by the live loop ----

    /** Selects the first page, and returns whether the caller must call {@link #signal}. */
    synchronized boolean begin() {
        cursor.start(request.start());
        hasBegun = true;
        return state == State.ALIVE && claimSignal();
    }

    synchronized void add(Selected message) {
        if (state == State.ALIVE) {
            queue.add(message);
        }
    }

    synchronized void started(List<LiveEvent> status) {
        if (state == State.ALIVE) {
            queue.started(status);
        }
    }

    synchronized void caughtUp() {
        queue.setBehind(false);
    }

    synchronized void restart() {
        dropDirect();
        queue.clear();
        idlePosition = OptionalLong.empty();
    }

    /** Returns whether the caller must call {@link #signal}. */
    synchronized boolean advanceIfIdle(long lastMsgId) {
        if (state != State.ALIVE || !queue.isIdle() || idlePosition.orElse(-1) == lastMsgId) {
            return false;
        }
        idlePosition = OptionalLong.of(lastMsgId);
        return claimSignal();
    }

    @Override
    void stopScans() {
        cursor.close();
    }

    @Override
    OfferResult offer(Update update) {
        boolean startsInterval;
        OfferResult result;
        synchronized (this) {
            if (state != State.ALIVE) {
                return OfferResult.QUIETLY;
            }
            long discardedBefore = buffer.discarded();
            if (queue.isBehind()) {
                buffer.pass(update);
            } else if (!(isConflated ? buffer.conflate(update) : buffer.add(update))) {
                queue.setBehind(true);
                cursor.fallBehind(update);
            }
            countDiscarded(buffer.discarded() - discardedBefore);
            startsInterval = isConflated && !isIntervalRunning;
            isIntervalRunning |= startsInterval;
            result = !buffer.isEmpty() && claimSignal() ? OfferResult.SIGNAL : OfferResult.QUIETLY;
        }
        if (startsInterval) {
            host.timer().schedule(request.conflation().toMillis(), this::endConflationInterval);
        }
        return result;
    }

    @Override
    synchronized void erase(Predicate<Update> erased) {
        buffer.removeIf(erased);
        closeChargeIfDrained();
    }

    private void countDiscarded(long directMessages) {
        if (directMessages > 0) {
            queue.directDropped();
            host.counters().directDiscards.add(directMessages);
            client.directDiscarded(directMessages);
        }
    }

    @Override
    public synchronized int dropDirect() {
        int dropped = buffer.dropDirect();
        countDiscarded(dropped);
        return dropped;
    }

    @Override
    public boolean isClientAtFault() {
        return true;
    }

    @Override
    public void shed(String reason) {
        host.counters().slowSubscribersEnded.increment();
        abort("did not keep up: " + reason);
    }

    /** Makes the conflated messages available at the end of a conflation interval. */
    void endConflationInterval() {
        boolean isReady;
        synchronized (this) {
            isIntervalRunning = false;
            isReady = state != State.OVER && (buffer.flushConflated() || queue.isBehind()) && claimSignal();
        }
        if (isReady) {
            signal();
        }
    }

    /** Ends the stream but keeps its buffer. Returns true if it was alive; it must then be signalled. */
    @Override
    synchronized boolean end(String reason) {
        if (state != State.ALIVE) {
            return false;
        }
        state = State.ENDED;
        endReason = reason;
        buffer.flushConflated();
        closeChargeIfDrained();
        return true;
    }

    /** Closes the memory account of a drained stream, because its subscriber need not close it. */
    private void closeChargeIfDrained() {
        if (state == State.ENDED && isEnded()) {
            queue.clear();
            charge.close();
        }
    }

    @Override
    public synchronized boolean hasEnded() {
        return state != State.ALIVE;
    }

    @Override
    public void revoke(String reason) {
        if (end(reason)) {
            signal();
        }
    }

    /** Notifies the subscriber that it should poll. Must be called without holding a lock. */
    @Override
    void signal() {
        try {
            onReady.run();
        } catch (RuntimeException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the callback of live subscriber '" + request.clientName() + "' failed",
                    e);
        }
    }

    private boolean claimSignal() {
        boolean needed = needsSignal;
        needsSignal = false;
        return needed;
    }

    // ---- called by the subscriber ----

    @Override
    public @Nullable LiveEvent poll() {
        try {
            return nextEvent();
        } catch (BrokenStreamException e) {
            LOG.log(e.level(), "closing live subscriber '" + request.clientName() + "'", e);
            abort(String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) {
            // The message that was being read is gone from the buffer.
            abort("a message could not be read");
            throw e;
        }
        return null;
    }

    private @Nullable LiveEvent nextEvent() {
        int pages = 0;
        for (Object item = take(); item != null; item = take()) {
            if (item instanceof StreamQueue.Need need) {
                if (pages++ == MAX_PAGES_PER_POLL) {
                    signal();
                    return null;
                }
                inLoop(need == StreamQueue.Need.PAGE ? cursor::selectPage : cursor::resyncFromStart);
                continue;
            }
            LiveEvent event = read(item);
            if (event instanceof LiveEvent.Received received) {
                client.deliveredLive(received.message().guaranteed());
            }
            if (event != null) {
                return event;
            }
        }
        return null;
    }

    /** See {@link StreamQueue#take}. */
    private synchronized @Nullable Object take() {
        Object item = hasBegun && !isEnded() ? queue.take() : null;
        needsSignal = item == null;
        closeChargeIfDrained();
        return item;
    }

    private void inLoop(Runnable action) {
        host.loop().runBetweenEvents(() -> {
            if (isAlive()) {
                action.run();
            }
        });
    }

    private @Nullable LiveEvent read(Object item) {
        LiveEventReader reader = host.reader();
        try {
            if (item instanceof Update update) {
                return reader.isExpired(update) ? null : reader.read(update, takeDiscarded());
            }
            if (item instanceof Selected.Snapshot snapshot) {
                return reader.read(snapshot, this::upcomingSnapshots);
            }
            if (item instanceof Selected.HistoryMessage message) {
                return reader.read(message, this::takeDiscarded);
            }
        } catch (BrokenStreamException e) {
            continueWithout(item, e);
            return null;
        }
        if (item instanceof LiveEvent.Recovered recovered) {
            (recovered.complete() ? host.counters().completeRecoveries : host.counters().incompleteRecoveries)
                    .increment();
        }
        return (LiveEvent) item;
    }

    /** Makes up for a message that was deleted before it was read. Throws the failure if that is not possible. */
    private void continueWithout(Object item, BrokenStreamException failure) {
        host.loop().runBetweenEvents(() -> {
            if (!failure.isDeleted() || !isAlive()) {
                throw failure;
            }
            if (item instanceof Selected.Snapshot snapshot) {
                awaitReplacement(snapshot.subject());
            } else if (item instanceof Update update) {
                cursor.resync(update.content().msgId() - 1);
            } else if (item instanceof Selected.HistoryMessage message) {
                switch (message.type()) {
                    case UPDATE -> cursor.resync(message.msgId() - 1);
                    case RECOVERED -> cursor.resync(0);
                    default -> throw failure;
                }
            }
        });
    }

    /** The newer snapshot follows as an update, which is certain to arrive only if it is guaranteed. */
    private synchronized void awaitReplacement(Subject subject) {
        if (subject.hasDirectSnapshot()) {
            queue.relyOnDirect();
        }
    }

    private synchronized List<Selected.Snapshot> upcomingSnapshots() {
        return queue.upcomingSnapshots();
    }

    @Override
    public synchronized OptionalLong idlePosition() {
        return idlePosition;
    }

    private synchronized long takeDiscarded() {
        return buffer.takeDiscarded();
    }

    /** Ends the stream at once and discards its buffer, because later messages would follow a gap. */
    private void abort(String reason) {
        synchronized (this) {
            if (state == State.OVER) {
                return;
            }
            endReason = reason;
            terminate();
        }
        host.unsubscribe(this);
        signal();
    }

    /** Enters the final state and frees the buffer. Must be called only once. */
    private void terminate() {
        client.unsubscribed();
        state = State.OVER;
        idlePosition = OptionalLong.empty();
        queue.clear();
        charge.close();
    }

    @Override
    public synchronized boolean isEnded() {
        return state == State.OVER || (state == State.ENDED && !queue.hasEvents());
    }

    @Override
    public synchronized String endReason() {
        return endReason;
    }

    @Override
    public void close() {
        synchronized (this) {
            if (state == State.OVER) {
                return;
            }
            terminate();
        }
        host.unsubscribe(this);
    }
}
