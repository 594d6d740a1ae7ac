package io.reprise.broker.engine.live;

import io.reprise.broker.engine.access.Revocable;
import io.reprise.broker.engine.client.ClientTally;
import io.reprise.broker.engine.live.Beginning.Chosen;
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
import org.jspecify.annotations.Nullable;

/**
 * A live subscription. The live loop fills its buffer, and the subscriber's thread empties it and reads the content.
 * Thread-safe; the monitor is never held during a read or the subscriber's callback.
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
    private final Runnable ready;
    private final StreamHost host;
    private final ClientTally client;
    private final BufferCharge charge;
    private final StreamBuffer buffer;
    private final boolean isConflated;

    private State state = State.ALIVE;
    private String endReason = "";
    private @Nullable Beginning beginning;
    private int next;
    private boolean hasNothing = true;
    private boolean isIntervalRunning;

    LiveStream(LiveRequest request, Runnable ready, StreamHost host, ClientTally client, MemoryBudget memory) {
        this.request = request;
        this.ready = ready;
        this.host = host;
        this.client = client;
        this.charge = new BufferCharge(memory.open(MemoryUse.LIVE, this));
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

    String clientName() {
        return request.clientName();
    }

    @Override
    boolean wantsRetransmissions() {
        return start() instanceof LiveStart.Nothing;
    }

    synchronized boolean isAlive() {
        return state == State.ALIVE;
    }

    // ---- called by the live loop ----

    /** Sets the initial messages, and returns whether the caller must call {@link #signal}. */
    synchronized boolean begin(Beginning chosen) {
        if (state != State.OVER) {
            replaceBeginning(chosen);
        }
        return state == State.ALIVE && hasSomething();
    }

    private void replaceBeginning(@Nullable Beginning replacement) {
        if (beginning != null) {
            charge.remove(beginning);
        }
        beginning = replacement;
        if (replacement != null) {
            charge.add(replacement);
        }
    }

    @Override
    Taken offer(Update update) {
        boolean starts;
        Taken taken;
        synchronized (this) {
            if (state != State.ALIVE) {
                return Taken.QUIETLY;
            }
            long lostBefore = buffer.discarded();
            boolean hadRoom = isConflated ? buffer.conflate(update) : buffer.add(update);
            lost(buffer.discarded() - lostBefore);
            if (!hadRoom) {
                end("did not keep up: its buffer of " + request.bufferMessages() + " messages or "
                        + request.bufferBytes() + " B is full of guaranteed messages");
                return Taken.ENDED;
            }
            starts = isConflated && !isIntervalRunning;
            isIntervalRunning |= starts;
            taken = !buffer.isEmpty() && hasSomething() ? Taken.SIGNAL : Taken.QUIETLY;
        }
        if (starts) {
            host.releaseLater(this, request.conflation().toMillis());
        }
        return taken;
    }

    private void lost(long directMessages) {
        if (directMessages > 0) {
            host.lost(directMessages);
            client.directDiscarded(directMessages);
        }
    }

    @Override
    public synchronized int dropDirect() {
        int dropped = buffer.dropDirect();
        lost(dropped);
        return dropped;
    }

    @Override
    public boolean isClientAtFault() {
        return true;
    }

    @Override
    public void shed(String reason) {
        breakOff("did not keep up: " + reason);
    }

    /** Makes the conflated messages available at the end of a conflation interval. */
    void release() {
        boolean isReady;
        synchronized (this) {
            isIntervalRunning = false;
            isReady = state != State.OVER && buffer.release() && hasSomething();
        }
        if (isReady) {
            signal();
        }
    }

    /**
     * Ends the stream; buffered messages can still be polled. Returns true if it was alive, in which case it must be
     * signalled.
     */
    @Override
    synchronized boolean end(String reason) {
        if (state != State.ALIVE) {
            return false;
        }
        state = State.ENDED;
        endReason = reason;
        buffer.release();
        closeChargeIfDrained();
        return true;
    }

    /** A subscriber need not close a stream that has ended. */
    private void closeChargeIfDrained() {
        if (state == State.ENDED && isEnded()) {
            charge.close();
        }
    }

    @Override
    public synchronized boolean isOver() {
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
            ready.run();
        } catch (RuntimeException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the callback of live subscriber '" + request.clientName() + "' failed",
                    e);
        }
    }

    private boolean hasSomething() {
        boolean was = hasNothing;
        hasNothing = false;
        return was;
    }

    // ---- called by the subscriber ----

    @Override
    public @Nullable LiveEvent poll() {
        try {
            Object taken = take();
            while (taken != null) {
                LiveEvent event = read(taken);
                if (event != null) {
                    if (event instanceof LiveEvent.Received received) {
                        client.handed(received.message().guaranteed());
                    }
                    return event;
                }
                taken = take();
            }
        } catch (BrokenStreamException e) {
            LOG.log(e.level(), "closing live subscriber '" + request.clientName() + "'", e);
            breakOff(String.valueOf(e.getMessage()));
        } catch (Error e) {
            // The message that was being read is gone from the buffer.
            breakOff("a message could not be read");
            throw e;
        }
        return null;
    }

    /** Returns the next event or unread message, or null if there is none. */
    private synchronized @Nullable Object take() {
        Object taken = state == State.OVER ? null : takeNext();
        hasNothing = taken == null;
        closeChargeIfDrained();
        return taken;
    }

    private @Nullable Object takeNext() {
        Beginning first = beginning;
        if (first == null) {
            return null;
        }
        int size = first.messages().size();
        if (next < size) {
            charge.initialTaken();
            return first.messages().get(next++);
        }
        if (next == size) {
            next++;
            if (first.recovery() != null) {
                return new LiveEvent.Recovered(first.recovery());
            }
        }
        if (next == size + 1) {
            next++;
            replaceBeginning(new Beginning(List.of(), null, 0));
            next = 2;
            return new LiveEvent.Begun(first.covers());
        }
        return buffer.poll();
    }

    private @Nullable LiveEvent read(Object taken) {
        if (taken instanceof Chosen chosen) {
            return host.read(chosen, this::laterFollows);
        }
        if (taken instanceof Update update) {
            return host.isExpired(update) ? null : host.read(update, takeDiscarded());
        }
        if (taken instanceof LiveEvent.Recovered recovered) {
            host.recovered(recovered.complete());
        }
        return (LiveEvent) taken;
    }

    private synchronized boolean laterFollows(String topic) {
        return buffer.hasLater(topic);
    }

    private synchronized long takeDiscarded() {
        return buffer.takeDiscarded();
    }

    /** Ends the stream at once and discards its buffer, because later messages would follow a gap. */
    private void breakOff(String reason) {
        synchronized (this) {
            if (state == State.OVER) {
                return;
            }
            endReason = reason;
            over();
        }
        host.leaves(this);
        signal();
    }

    /** Enters the final state and frees the buffer. Must be called only once. */
    private void over() {
        client.unsubscribed();
        state = State.OVER;
        replaceBeginning(null);
        buffer.clear();
        charge.close();
    }

    @Override
    public synchronized boolean isEnded() {
        return state == State.OVER
                || (state == State.ENDED
                        && buffer.isEmpty()
                        && (beginning == null || next >= beginning.messages().size() + 2));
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
            over();
        }
        host.leaves(this);
    }
}
