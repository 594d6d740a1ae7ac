package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.Queries;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.Expiry;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.model.spi.memory.MessageMemory;
import java.time.InstantSource;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A subscription without a queue, served by another node. It holds at most one batch; {@link #poll} blocks to fetch the next. */
final class LinkedStream implements LiveSubscription {
    private static final System.Logger LOG = SafeLogger.of(LinkedStream.class);

    private final Link link;
    private final long id;
    private final Runnable ready;
    private final Runnable release;
    private final InstantSource clock;
    private final Queue<LiveEvent> fetched = new ConcurrentLinkedQueue<>();
    private final MemoryAccount memory;
    private final AtomicBoolean fetchDue = new AtomicBoolean();
    private volatile @Nullable BrokerException end;
    private volatile boolean closed;
    private volatile @Nullable Long idlePosition;

    /** Discard counts that arrived on expired messages, to be reported with the next message. Used only by the polling thread. */
    private long discarded;

    LinkedStream(Link link, long id, Runnable ready, Runnable release, InstantSource clock) {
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

    private static long sizeBytes(LiveEvent event) {
        return event instanceof LiveEvent.Received received
                ? MessageMemory.bytes(received.message().message())
                : 0;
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

    @Override
    public @Nullable LiveEvent poll() {
        LiveEvent event = next();
        while (event instanceof LiveEvent.Received received && isExpired(received.message())) {
            discarded += received.discardedBefore();
            event = next();
        }
        if (discarded > 0 && event instanceof LiveEvent.Received received) {
            event = new LiveEvent.Received(
                    received.type(), received.message(), received.discardedBefore() + discarded, received.covers());
            discarded = 0;
        }
        return event;
    }

    /** A message can expire after the owner has sent it. */
    private boolean isExpired(LiveMessage message) {
        return Expiry.hasPassed(message.expirationMillis(), clock.millis());
    }

    private @Nullable LiveEvent next() {
        if (fetched.isEmpty() && !isEnded() && fetchDue.getAndSet(false)) {
            fetch();
        }
        LiveEvent next = closed ? null : fetched.poll();
        if (next != null) {
            memory.release(sizeBytes(next));
            closeAccountIfEnded();
        }
        return next;
    }

    private void fetch() {
        try {
            LiveCall.Batch batch = call(new LiveCall.Fetch(id), LiveCall.Batch.class);
            memory.add(
                    batch.events().stream().mapToLong(LinkedStream::sizeBytes).sum());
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

    @Override
    public OptionalLong idlePosition() {
        Long position = idlePosition;
        return position != null && fetched.isEmpty() && !closed ? OptionalLong.of(position) : OptionalLong.empty();
    }

    @Override
    public boolean isEnded() {
        return closed || (end != null && fetched.isEmpty());
    }

    @Override
    public String endReason() {
        BrokerException cause = end;
        return cause == null ? "" : String.valueOf(cause.getMessage());
    }

    @Override
    public void close() {
        closed = true;
        fetched.clear();
        memory.close();
        release.run();
    }
}
