package io.reprise.broker.engine.live;

import io.reprise.broker.engine.access.Revocable;
import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryHolder;
import io.reprise.broker.model.spi.memory.MemoryUse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link LiveStream} and a {@link MirrorStream} share: their life cycle, signals and conflation timer. The {@link LiveLoop} fills a
 * stream's buffer, and the subscriber's thread empties it, selects pages of earlier messages, and reads the content. Thread-safe. The monitor
 * is taken after the loop's lock, and is never held during a read or the subscriber's callback.
 *
 * @param <E> the events that the subscriber polls
 */
abstract class PolledStream<E> extends Subscriber implements Revocable, MemoryHolder {
    private static final System.Logger LOG = SafeLogger.of(LiveStream.class);

    private enum State {
        /** New messages can arrive. */
        ALIVE,
        /** No new messages arrive, but buffered ones can still be polled. */
        ENDED,
        /** Nothing can be polled. */
        OVER
    }

    final StreamHost host;
    final ClientCounters client;
    final BufferMemoryUsage charge;
    private final String clientName;
    private final Duration conflation;
    private final Runnable onReady;
    private volatile State state = State.ALIVE;
    private String endReason = "";
    private boolean hasBegun;
    private boolean needsSignal = true;
    private boolean isIntervalRunning;

    PolledStream(
            String clientName,
            Duration conflation,
            Runnable onReady,
            StreamHost host,
            ClientCounters client,
            MemoryBudget memory) {
        this.clientName = clientName;
        this.conflation = conflation;
        this.onReady = onReady;
        this.host = host;
        this.client = client;
        this.charge = new BufferMemoryUsage(memory.open(MemoryUse.LIVE, this));
        client.subscribed();
    }

    /** Turns the result of {@link #takeNext} into an event, or returns null to skip it. Called without a lock. */
    abstract @Nullable E read(Object item);

    // ---- called with the monitor ----

    /** Also has the loop's lock. */
    abstract void start();

    /** Supplies what {@link #takeNext} lacked. Also has the loop's lock. */
    abstract void selectPage(PageNeed need);

    /** Returns an item to {@link #read}, a {@link PageNeed}, or null if the subscriber must wait. */
    abstract @Nullable Object takeNext();

    /** Returns whether anything can be delivered without another page. */
    abstract boolean hasEvents();

    /** Releases what waited for the end of the conflation interval, and returns whether the subscriber should poll. */
    abstract boolean flushConflated();

    /** Moves the position of a subscriber that has taken everything, and returns whether it changed. */
    abstract boolean advanceIdlePosition(PublishPoint now);

    /** Frees all messages. */
    abstract void clear();

    final boolean claimSignal() {
        boolean needed = needsSignal;
        needsSignal = false;
        return needed;
    }

    /** Closes the memory account of a drained stream, because its subscriber need not close it. */
    final void closeChargeIfDrained() {
        if (state == State.ENDED && isEnded()) {
            clear();
            charge.close();
        }
    }

    // ---- called by the broker ----

    final boolean isConflated() {
        return !conflation.isZero();
    }

    final boolean isAlive() {
        return state == State.ALIVE;
    }

    final boolean isOver() {
        return state == State.OVER;
    }

    /** Selects the first page, and returns whether the caller must call {@link #signal}. */
    final synchronized boolean begin() {
        if (!isAlive()) {
            return false;
        }
        start();
        hasBegun = true;
        return claimSignal();
    }

    /** Returns whether the caller must call {@link #signal}. */
    final synchronized boolean advanceIfIdle(PublishPoint now) {
        return isAlive() && advanceIdlePosition(now) && claimSignal();
    }

    /** Starts a conflation interval, unless one is running. Must be called without the monitor. */
    final void startIntervalIfConflated() {
        if (isConflated() && claimInterval()) {
            host.timer().schedule(conflation.toMillis(), this::endConflationInterval);
        }
    }

    private synchronized boolean claimInterval() {
        boolean isFirst = !isIntervalRunning;
        isIntervalRunning = true;
        return isFirst;
    }

    private void endConflationInterval() {
        boolean isReady;
        synchronized (this) {
            isIntervalRunning = false;
            isReady = !isOver() && flushConflated() && claimSignal();
        }
        if (isReady) {
            signal();
        }
    }

    @Override
    public final boolean isClientAtFault() {
        return true;
    }

    @Override
    public final void shed(String reason) {
        host.counters().slowSubscribersEnded.increment();
        abort("did not keep up: " + reason);
    }

    /** Ends the stream but keeps its buffer. Returns true if it was alive; it must then be signalled. */
    @Override
    final synchronized boolean end(String reason) {
        if (!isAlive()) {
            return false;
        }
        state = State.ENDED;
        endReason = reason;
        flushConflated();
        closeChargeIfDrained();
        return true;
    }

    @Override
    public final boolean hasEnded() {
        return !isAlive();
    }

    @Override
    public final void revoke(String reason) {
        if (end(reason)) {
            signal();
        }
    }

    @Override
    final void signal() {
        try {
            onReady.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "the callback of live subscriber '" + clientName + "' failed", e);
        }
    }

    // ---- called by the subscriber ----

    public final @Nullable E poll() {
        try {
            return nextEvent();
        } catch (BrokenStreamException e) {
            LOG.log(e.level(), "closing live subscriber '" + clientName + "'", e);
            abort(String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) {
            // The message that was being read is gone from the buffer.
            abort("a message could not be read");
            throw e;
        }
        return null;
    }

    private @Nullable E nextEvent() {
        int pages = 0;
        for (Object item = take(); item != null; item = take()) {
            if (item instanceof PageNeed need) {
                if (pages++ == MAX_PAGES_PER_POLL) {
                    signal();
                    return null;
                }
                inLoop(() -> selectPage(need));
                continue;
            }
            E event = read(item);
            if (event != null) {
                return event;
            }
        }
        return null;
    }

    private synchronized @Nullable Object take() {
        Object item = hasBegun && !isEnded() ? takeNext() : null;
        needsSignal = item == null;
        closeChargeIfDrained();
        return item;
    }

    /** Runs an action with the loop's lock and the monitor. Returns false instead if the stream has ended. */
    final boolean inLoop(Runnable action) {
        return host.loop().callBetweenEvents(() -> {
            synchronized (this) {
                if (isAlive()) {
                    action.run();
                }
                return isAlive();
            }
        });
    }

    /** Ends the stream at once and discards its buffer, because later messages would follow a gap. */
    private void abort(String reason) {
        synchronized (this) {
            if (isOver()) {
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
        clear();
        charge.close();
    }

    public final synchronized boolean isEnded() {
        return isOver() || (state == State.ENDED && !hasEvents());
    }

    public final synchronized String endReason() {
        return endReason;
    }

    public final void close() {
        synchronized (this) {
            if (isOver()) {
                return;
            }
            terminate();
        }
        host.unsubscribe(this);
    }
}
