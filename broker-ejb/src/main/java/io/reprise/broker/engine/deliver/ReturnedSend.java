package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.message.Message;
import java.util.function.Supplier;

/** A non-persistent send that may have returned to its sender, and whose message a reader may not see yet [LOG.md L5]. Thread-safe. */
public abstract class ReturnedSend {
    private final Message message;
    private final String clientName;
    private final long senderThreadId;
    private final Supplier<SendKind> kind;
    private final long nanos = System.nanoTime();

    /** Create it before the send returns. The message needs no body. */
    protected ReturnedSend(Message message, String clientName, long senderThreadId, Supplier<SendKind> kind) {
        this.message = message;
        this.clientName = clientName;
        this.senderThreadId = senderThreadId;
        this.kind = kind;
    }

    public final Message message() {
        return message;
    }

    /** Returns when this was created, in {@link System#nanoTime}. */
    public final long nanos() {
        return nanos;
    }

    final SendKind kind() {
        return kind.get();
    }

    /** Only a remote client's messages have an origin. */
    final boolean isRemote() {
        return message.origin() != null;
    }

    public final boolean isOf(Thread thread) {
        return thread.getId() == senderThreadId;
    }

    final boolean isOfThread(Poller poller) {
        return poller.client() instanceof Thread thread && isOf(thread);
    }

    final boolean isOfConnection(Poller poller) {
        return !poller.connectionName().isEmpty() && clientName.equals(poller.connectionName());
    }

    /** Waits for a bounded time, and returns whether the send has been applied or has failed. */
    public abstract boolean await();
}
