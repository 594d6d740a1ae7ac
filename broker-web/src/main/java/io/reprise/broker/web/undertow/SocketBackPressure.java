package io.reprise.broker.web.undertow;

import io.undertow.websockets.jsr.UndertowSession;
import jakarta.websocket.Session;
import java.util.concurrent.atomic.AtomicBoolean;

/** Pauses a WebSocket's reads while frames are handled, or Undertow queues them without bound. Thread-safe. */
public final class SocketBackPressure {
    private final UndertowSession session;
    private final AtomicBoolean suspended = new AtomicBoolean();

    public SocketBackPressure(Session session) {
        this.session = (UndertowSession) session;
    }

    /** Called by the message handler. Reading resumes when the frames that are queued now have been handled. */
    public void pause() {
        if (suspended.compareAndSet(false, true)) {
            session.getWebSocketChannel().suspendReceives();
            session.getExecutor().execute(() -> {
                suspended.set(false);
                session.getWebSocketChannel().resumeReceives();
            });
        }
    }
}
