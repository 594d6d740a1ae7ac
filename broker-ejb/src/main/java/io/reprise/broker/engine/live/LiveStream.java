package io.reprise.broker.engine.live;

import io.reprise.broker.engine.access.Revocable;
import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.live.InitialMessages.InitialMessage;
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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A topic subscription without a queue. The {@link LiveLoop} fills its buffer, and the subscriber's thread empties it
 * and reads the content. Thread-safe; the monitor is never held during a read or the subscriber's callback.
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
    private final boolean isConflated;

    private State state = State.ALIVE;
    private String endReason = "";
    private @Nullable InitialMessages initial;
    private int next;
    private boolean needsSignal = true;
    private boolean isIntervalRunning;

    LiveStream(LiveRequest request, Runnable onReady, StreamHost host, ClientCounters client, MemoryBudget memory) {
        this.request = request;
        this.onReady = onReady;
        this.host = host;
        this.client = client;
        this.charge = new BufferMemoryUsage(memory.open(MemoryUse.LIVE, this));
        this.buffer = new StreamBuffer(request.bufferMessages(), request.bufferBytes(), charge);
        this.isConflated = !request.conflation().isZero();
        client.subscribed();
    }

    @Override
    List<TopicFilter> filters() {
        return request.filters();
    }

    LiveStart start() {
        return request.start();
    }

    /** With conflation, a retransmission would replace a newer message of its subject. */
    @Override
    boolean wantsRetransmissions() {
        return start() instanceof LiveStart.Nothing && !isConflated;
    }

    synchronized boolean isAlive() {
        return state == State.ALIVE;
    }

    // ---- called by the live loop ----

    /** Sets the initial messages, and returns whether the caller must call {@link #signal}. */
    synchronized boolean begin(InitialMessages selected) {
        if (state != State.OVER) {
            replaceInitial(selected);
        }
        return state == State.ALIVE && claimSignal();
    }

    private void replaceInitial(@Nullable InitialMessages replacement) {
        if (initial != null) {
            charge.remove(initial);
        }
        initial = replacement;
        if (replacement != null) {
            charge.add(replacement);
        }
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
            boolean hadRoom = isConflated ? buffer.conflate(update) : buffer.add(update);
            countDiscarded(buffer.discarded() - discardedBefore);
            if (!hadRoom) {
                end("did not keep up: its buffer of " + request.bufferMessages() + " messages or "
                        + request.bufferBytes() + " B is full of guaranteed messages");
                return OfferResult.ENDED;
            }
            startsInterval = isConflated && !isIntervalRunning;
            isIntervalRunning |= startsInterval;
            result = !buffer.isEmpty() && claimSignal() ? OfferResult.SIGNAL : OfferResult.QUIETLY;
        }
        if (startsInterval) {
            host.scheduleConflationEnd(this, request.conflation().toMillis());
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
            host.countDiscarded(directMessages);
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
        abort("did not keep up: " + reason);
    }

    /** Makes the conflated messages available at the end of a conflation interval. */
    void endConflationInterval() {
        boolean isReady;
        synchronized (this) {
            isIntervalRunning = false;
            isReady = state != State.OVER && buffer.flushConflated() && claimSignal();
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
            Object item = take();
            while (item != null) {
                LiveEvent event = read(item);
                if (event != null) {
                    if (event instanceof LiveEvent.Received received) {
                        client.deliveredLive(received.message().guaranteed());
                    }
                    return event;
                }
                item = take();
            }
        } catch (BrokenStreamException e) {
            LOG.log(e.level(), "closing live subscriber '" + request.clientName() + "'", e);
            abort(String.valueOf(e.getMessage()));
        } catch (Error e) {
            // The message that was being read is gone from the buffer.
            abort("a message could not be read");
            throw e;
        }
        return null;
    }

    /** Returns the next event or unread message, or null if there is none. */
    private synchronized @Nullable Object take() {
        Object item = state == State.OVER ? null : takeNext();
        needsSignal = item == null;
        closeChargeIfDrained();
        return item;
    }

    private @Nullable Object takeNext() {
        InitialMessages current = initial;
        if (current == null) {
            return null;
        }
        int size = current.messages().size();
        if (next < size) {
            charge.initialTaken();
            return current.messages().get(next++);
        }
        if (next == size) {
            next++;
            if (current.recoveryComplete() != null) {
                return new LiveEvent.Recovered(current.recoveryComplete());
            }
        }
        if (next == size + 1) {
            replaceInitial(new InitialMessages(List.of(), null, 0));
            next = 2;
            return new LiveEvent.Begun(current.throughMsgId());
        }
        return buffer.poll();
    }

    private @Nullable LiveEvent read(Object item) {
        if (item instanceof InitialMessage selected) {
            return host.read(selected, this::hasLaterUpdate);
        }
        if (item instanceof Update update) {
            return host.isExpired(update) ? null : host.read(update, takeDiscarded());
        }
        if (item instanceof LiveEvent.Recovered recovered) {
            host.countRecovery(recovered.complete());
        }
        return (LiveEvent) item;
    }

    private synchronized boolean hasLaterUpdate(String topic) {
        return buffer.hasLater(topic);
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
        replaceInitial(null);
        buffer.clear();
        charge.close();
    }

    @Override
    public synchronized boolean isEnded() {
        return state == State.OVER
                || (state == State.ENDED
                        && buffer.isEmpty()
                        && (initial == null || next >= initial.messages().size() + 2));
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
