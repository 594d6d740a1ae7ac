package io.reprise.broker.web.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.work.SerialWork;
import io.reprise.broker.web.request.JsonFields;
import jakarta.websocket.CloseReason;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves one WebSocket client; see docs/live-http.md. Each subject or filter is a separate subscription, and the
 * subscriptions are polled round-robin. Frames are fetched only after the previous ones are sent, so a slow client
 * affects only its own subscriptions. Thread-safe; sends run in a {@link SerialWork}.
 */
final class SocketConnection implements LiveConnection {
    private static final System.Logger LOG = SafeLogger.of(SocketConnection.class);

    private final WebSocketSender sender;
    private final SocketVpn vpn;
    private final InstantSource clock;
    private final LiveConnections connections;
    private final Executor executor;
    private final SerialWork work;
    private final SocketSubscriptions subscriptions = new SocketSubscriptions();
    private final StreamMemory memory;
    private final SocketReplies replies;

    /** Not guarded by the monitor, which is held during reads from the database, because an I/O thread ends a send. */
    private final AtomicReference<Sending> sending = new AtomicReference<>(Sending.NO);

    private boolean closed;

    private enum Sending {
        NO,
        YES,
        /** The connection has more to do when the send has ended. */
        WITH_MORE
    }

    SocketConnection(
            WebSocketSender sender,
            SocketVpn vpn,
            InstantSource clock,
            LiveConnections connections,
            Executor executor,
            StreamMemory.Client client) {
        this.sender = sender;
        this.vpn = vpn;
        this.clock = clock;
        this.connections = connections;
        this.executor = executor;
        this.work = new SerialWork(executor, this::step, () -> close("the server is stopping"));
        this.memory = new StreamMemory(client, this::close, work::signal);
        this.replies = new SocketReplies(memory.account());
    }

    /** Handles a frame from the client. Called for one frame at a time. */
    void onFrame(String text) {
        @Nullable JsonFields fields = null;
        try {
            fields = JsonFields.ofFrame(text);
            apply(ClientFrames.read(fields), fields);
        } catch (BrokerException refusal) {
            reply(ServerFrames.refused(fields, refusal));
        } catch (RuntimeException fault) {
            LOG.log(System.Logger.Level.ERROR, "a frame of a WebSocket", fault);
            reply(ServerFrames.refused(
                    fields, new BrokerException(ErrorCode.INTERNAL_ERROR, "internal error; see the server log")));
        }
    }

    private void apply(ClientFrame frame, JsonFields fields) {
        if (frame instanceof ClientFrame.Subscribe subscribe) {
            subscribe(subscribe.subject(), false, () -> subscribe.request(vpn.origin()));
            reply(ServerFrames.of(fields, subscribe.subject(), "SUBSCRIBED"));
        } else if (frame instanceof ClientFrame.Mirror mirror) {
            subscribe(mirror.subject(), true, mirror::request);
            reply(ServerFrames.of(fields, mirror.subject(), "SUBSCRIBED"));
        } else if (frame instanceof ClientFrame.Unsubscribe unsubscribe) {
            unsubscribe(unsubscribe.subject());
            reply(ServerFrames.of(fields, unsubscribe.subject(), "UNSUBSCRIBED"));
        } else if (frame instanceof ClientFrame.Publish publish) {
            publish(publish, fields);
        }
    }

    /** Subscribing twice to a subject is a no-op. */
    private synchronized void subscribe(String subject, boolean isMirror, Supplier<FrameSource.Request> request) {
        if (closed || subscriptions.has(subject, isMirror)) {
            return;
        }
        subscriptions.requireRoom();
        subscriptions.add(new SocketSubscription(subject, isMirror, vpn.subscribe(request.get(), work::signal)));
        work.signal();
    }

    private synchronized void unsubscribe(String subject) {
        subscriptions.remove(subject);
    }

    private void publish(ClientFrame.Publish frame, JsonFields fields) {
        long now = clock.millis();
        String closure = frame.closureAt(now);
        try {
            vpn.publish(
                    frame.message(now),
                    executor,
                    outcome -> reply(ServerFrames.published(fields, toResult(frame.subject(), closure, outcome))));
        } catch (BrokerException refusal) {
            reply(ServerFrames.published(fields, ProduceResult.refused(frame.subject(), closure, refusal)));
        }
    }

    private static ProduceResult toResult(String subject, String closure, CommitOutcome outcome) {
        try {
            outcome.orThrow();
            return ProduceResult.ok(subject, closure);
        } catch (BrokerException refusal) {
            return ProduceResult.refused(subject, closure, refusal);
        }
    }

    private void reply(byte[] status) {
        boolean queued;
        synchronized (this) {
            queued = closed || replies.add(status);
        }
        if (queued) {
            memory.account().relieve();
            work.signal();
        } else {
            close(CloseReason.CloseCodes.VIOLATED_POLICY, "the client does not read its replies");
        }
    }

    @Override
    public void sendHeartbeat() {
        synchronized (this) {
            replies.scheduleHeartbeat();
        }
        sender.ping();
        work.signal();
    }

    private void step() {
        try {
            if (sending.updateAndGet(state -> state == Sending.NO ? state : Sending.WITH_MORE) == Sending.NO) {
                sendWaiting();
            }
        } catch (RuntimeException failure) {
            LOG.log(System.Logger.Level.DEBUG, "a WebSocket connection failed", failure);
            close("it is incomplete");
        } catch (Error e) {
            // Continuing would silently skip the frame that was being sent, so make the client reconnect.
            close("it is incomplete");
            throw e;
        }
    }

    /**
     * Sends the waiting frames. If there are none and the broker has ended a subscription, closes the connection, so that the client
     * reconnects and recovers all of them. A client that never reads its frames is closed by the idle timeout.
     */
    private void sendWaiting() {
        FrameBatch batch;
        String endReason;
        synchronized (this) {
            batch = FrameBatch.take(this::next);
            endReason = subscriptions.endReason();
        }
        if (!batch.isEmpty()) {
            sending.set(batch.isFull() || !endReason.isEmpty() ? Sending.WITH_MORE : Sending.YES);
            memory.sending(batch.sizeBytes());
            sender.send(batch.frames(), this::onSent, this::onDisconnected);
        } else if (!endReason.isEmpty()) {
            close(endReason);
        }
    }

    private byte @Nullable [] next() {
        if (closed) {
            return null;
        }
        byte[] reply = replies.next();
        return reply == null && memory.hasRoom() ? subscriptions.next() : reply;
    }

    private void onSent() {
        memory.sent();
        if (sending.getAndSet(Sending.NO) == Sending.WITH_MORE) {
            work.signal();
        }
    }

    @Override
    public void close(String reason) {
        close(CloseReason.CloseCodes.TRY_AGAIN_LATER, reason);
    }

    void close(CloseReason.CloseCode code, String reason) {
        if (markClosed()) {
            LOG.log(System.Logger.Level.DEBUG, "a WebSocket ends: {0}", reason);
            sender.close(code, reason);
        }
    }

    void onDisconnected() {
        markClosed();
        memory.sent();
    }

    private boolean markClosed() {
        synchronized (this) {
            if (closed) {
                return false;
            }
            closed = true;
            memory.end();
            subscriptions.closeAll();
        }
        connections.remove(this);
        return true;
    }
}
