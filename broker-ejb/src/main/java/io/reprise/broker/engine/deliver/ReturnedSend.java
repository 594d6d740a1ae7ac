package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.message.Message;
import java.util.function.BooleanSupplier;

/** A non-persistent send that may have returned to its sender, and whose message a reader may not see yet [LOG.md L5]. Thread-safe. */
public abstract class ReturnedSend {
    private final Message message;
    private final String clientName;
    private final long senderThreadId;
    private final BooleanSupplier isSentBack;
    private final long nanos = System.nanoTime();

    /** Create it before the send returns. The message needs no body. */
    protected ReturnedSend(Message message, String clientName, long senderThreadId, BooleanSupplier isSentBack) {
        this.message = message;
        this.clientName = clientName;
        this.senderThreadId = senderThreadId;
        this.isSentBack = isSentBack;
    }

    public final Message message() {
        return message;
    }

    /** Returns when this was created, in {@link System#nanoTime}. */
    public final long nanos() {
        return nanos;
    }

    /** See {@link SendBacks}. */
    public final boolean isSentBack() {
        return isSentBack.getAsBoolean();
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
