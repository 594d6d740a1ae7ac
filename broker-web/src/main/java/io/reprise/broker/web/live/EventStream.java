package io.reprise.broker.web.live;

import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.access.LoginWatch;
import io.reprise.broker.model.work.SerialWork;
import io.reprise.broker.web.undertow.ClientConnection;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Streams a live subscription as server-sent events. It has no thread of its own, and writes when an event is available
 * and the connection is ready. Until then, events stay in the subscription's buffer. It polls only as much as it can
 * write, so a slow client affects only its own subscription. Thread-safe; writes run in a {@link SerialWork}.
 */
final class EventStream implements LiveConnection, WriteListener {
    private static final System.Logger LOG = SafeLogger.of(EventStream.class);

    private final LiveConnections connections;
    private final SerialWork work;
    private final StreamMemory memory;
    private volatile boolean started;
    private volatile boolean heartbeatDue = true;
    private @Nullable FrameSource frames;
    private @Nullable AsyncContext context;
    private @Nullable ServletOutputStream out;
    private boolean unflushed;
    private boolean closed;

    EventStream(LiveConnections connections, Executor executor, StreamMemory.Client client) {
        this.connections = connections;
        this.work = new SerialWork(executor, this::step, () -> close("the server is stopping"));
        this.memory = new StreamMemory(client, this::close, work::signal);
    }

    /** Writes nothing before {@link #start}. A rejection, such as TOO_MANY_CONNECTIONS, changes nothing. */
    void subscribe(LiveSubjects live, FrameSource.Request request, String clientName, LoginWatch login) {
        try {
            connections.add(this, login);
            attachSubscription(request.open(live, clientName, work::signal));
        } catch (RuntimeException refused) {
            connections.remove(this);
            memory.end();
            throw refused;
        }
    }

    /** Starts writing once the request thread has returned to the container. */
    void start(AsyncContext asyncContext, ServletOutputStream output) {
        if (attachOutput(asyncContext, output)) {
            ClientConnection.afterResponse(memory::sent);
            output.setWriteListener(this);
        } else {
            asyncContext.complete();
        }
    }

    private synchronized void attachSubscription(FrameSource source) {
        frames = source;
        if (closed) {
            source.subscription().close();
        }
    }

    private synchronized boolean attachOutput(AsyncContext asyncContext, ServletOutputStream output) {
        if (closed) {
            return false;
        }
        context = asyncContext;
        out = output;
        return true;
    }

    @Override
    public void onWritePossible() {
        started = true;
        memory.sent();
        work.signal();
    }

    @Override
    public void sendHeartbeat() {
        heartbeatDue = true;
        work.signal();
    }

    private void step() {
        FrameSource source;
        ServletOutputStream sink;
        synchronized (this) {
            source = frames;
            sink = out;
            if (!started || closed || source == null || sink == null) {
                return;
            }
        }
        try {
            write(source, sink);
        } catch (IOException | RuntimeException failure) {
            onError(failure);
        } catch (Error e) {
            // Continuing would silently skip the event that was being written, so make the client reconnect.
            close("it is incomplete");
            throw e;
        }
    }

    private void write(FrameSource source, ServletOutputStream sink) throws IOException {
        if (!isReady(source, sink)) {
            return;
        }
        FrameBatch batch = FrameBatch.take(() -> next(source));
        if (!batch.isEmpty()) {
            memory.sending(batch.sizeBytes());
            sink.write(batch.joined());
            unflushed = true;
            if (!isReady(source, sink)) {
                return;
            }
        }
        if (batch.isFull()) {
            work.signal();
        } else {
            flush(sink);
            closeIf(source.subscription().isEnded(), source);
        }
    }

    /** Returns whether the connection has taken all that was written. If not, the container calls {@link #onWritePossible} later. */
    private boolean isReady(FrameSource source, ServletOutputStream sink) {
        if (!sink.isReady()) {
            closeIf(!source.subscription().endReason().isEmpty(), source);
            return false;
        }
        memory.sent();
        return true;
    }

    private byte @Nullable [] next(FrameSource source) {
        if (heartbeatDue) {
            heartbeatDue = false;
            return source.heartbeat();
        }
        StreamFrame frame = memory.hasRoom() ? source.next() : null;
        return frame == null ? null : frame.asEvent();
    }

    private void flush(ServletOutputStream sink) throws IOException {
        if (unflushed) {
            unflushed = false;
            sink.flush();
        }
    }

    /** Closes the stream if the subscription has ended. The client recovers the unwritten events when it reconnects. */
    private void closeIf(boolean ended, FrameSource source) {
        if (ended) {
            close(source.subscription().endReason());
        }
    }

    @Override
    public void close(String reason) {
        if (markClosed()) {
            LOG.log(System.Logger.Level.DEBUG, "a live stream ends: {0}", reason);
            AsyncContext asyncContext = context();
            if (asyncContext != null) {
                complete(asyncContext);
            }
        }
    }

    private static void complete(AsyncContext asyncContext) {
        try {
            asyncContext.complete();
        } catch (IllegalStateException | RejectedExecutionException ended) {
            LOG.log(System.Logger.Level.DEBUG, "the server has already closed the live stream", ended);
        }
    }

    /** Frees everything except the HTTP connection. Returns false if the stream was already closed. */
    private boolean markClosed() {
        synchronized (this) {
            if (closed) {
                return false;
            }
            closed = true;
            memory.end();
            connections.remove(this);
            if (frames != null) {
                frames.subscription().close();
            }
        }
        return true;
    }

    private synchronized @Nullable AsyncContext context() {
        return context;
    }

    @Override
    public void onError(Throwable failure) {
        LOG.log(System.Logger.Level.DEBUG, "a live stream was interrupted", failure);
        close("it is incomplete");
    }
}
