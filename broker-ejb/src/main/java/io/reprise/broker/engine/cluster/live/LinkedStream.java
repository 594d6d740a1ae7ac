package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.Queries;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.Expiry;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryUse;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The events of a subscription without a queue, served by another node. It holds at most one batch; {@link #next} blocks to fetch another.
 *
 * @param <E> the events
 * @param <P> their positions
 */
final class LinkedStream<E, P> {
    private static final System.Logger LOG = SafeLogger.of(LinkedStream.class);

    private final Link link;
    private final long id;
    private final Class<? extends LiveCall.Fetched<E, P>> batchType;
    private final Runnable ready;
    private final Runnable release;
    private final InstantSource clock;
    private final Queue<E> fetched = new ConcurrentLinkedQueue<>();
    private final MemoryAccount memory;
    private final AtomicBoolean fetchDue = new AtomicBoolean();
    private volatile @Nullable BrokerException end;
    private volatile boolean closed;
    private volatile @Nullable P idlePosition;

    LinkedStream(
            Link link,
            long id,
            Runnable ready,
            Runnable release,
            InstantSource clock,
            Class<? extends LiveCall.Fetched<E, P>> batchType) {
        this.batchType = batchType;
        this.clock = clock;
        this.link = link;
        this.id = id;
        this.ready = ready;
        this.release = release;
        this.memory = link.memory().open(MemoryUse.LIVE, this::shed);
    }

    private void shed(String reason) {
        end(new BrokerException(ErrorCode.BACK_PRESSURE, "did not keep up: " + reason));
        close();
        signal();
    }

    private void closeAccountIfEnded() {
        if (isEnded()) {
            memory.close();
        }
    }

    long id() {
        return id;
    }

    /** Makes a later poll ask the owner. */
    void expectEvents() {
        fetchDue.set(true);
    }

    void signal() {
        expectEvents();
        try {
            ready.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "The callback of a live subscriber failed", e);
        }
    }

    /** A message can expire after the owner has sent it. */
    boolean isExpired(LiveMessage message) {
        return Expiry.hasPassed(message.expirationMillis(), clock.millis());
    }

    @Nullable
    E next() {
        if (fetched.isEmpty() && !isEnded() && fetchDue.getAndSet(false)) {
            fetch();
        }
        E next = closed ? null : fetched.poll();
        if (next != null) {
            memory.release(LiveCall.sizeBytes(next));
            closeAccountIfEnded();
        }
        return next;
    }

    private void fetch() {
        try {
            LiveCall.Fetched<E, P> batch = call(new LiveCall.Fetch(id), batchType);
            memory.add(batch.events().stream().mapToLong(LiveCall::sizeBytes).sum());
            fetched.addAll(batch.events());
            idlePosition = batch.idlePosition();
            if (batch.endReason() != null) {
                end(new BrokerException(ErrorCode.VPN_DOWN, batch.endReason()));
            } else if (batch.full()) {
                expectEvents();
            }
        } catch (BrokerException e) {
            // A batch may be lost, and the stream must not continue after a gap.
            end(e);
        } catch (MalformedWireException e) {
            end(new BrokerException(ErrorCode.VPN_DOWN, "Cannot read the owner's events: " + e.getMessage(), e));
        }
    }

    <T> T call(LiveCall call, Class<T> answer) {
        try {
            return call.send(link, answer);
        } catch (BrokerException e) {
            throw Queries.isUnanswered(e)
                    ? new BrokerException(
                            ErrorCode.VPN_DOWN,
                            "VPN '" + link.vpnName() + "' is no longer reachable on node '" + link.peerNode() + "'",
                            e)
                    : e;
        }
    }

    void end(BrokerException cause) {
        if (!closed && end == null) {
            end = cause;
            closeAccountIfEnded();
            release.run();
            signal();
        }
    }

    void throwIfEnded() {
        BrokerException cause = end;
        if (cause != null) {
            throw cause;
        }
    }

    Optional<P> idlePosition() {
        return Optional.ofNullable(idlePosition).filter(position -> fetched.isEmpty() && !closed);
    }

    boolean isEnded() {
        return closed || (end != null && fetched.isEmpty());
    }

    String endReason() {
        BrokerException cause = end;
        return cause == null ? "" : String.valueOf(cause.getMessage());
    }

    void close() {
        closed = true;
        fetched.clear();
        memory.close();
        release.run();
    }
}
