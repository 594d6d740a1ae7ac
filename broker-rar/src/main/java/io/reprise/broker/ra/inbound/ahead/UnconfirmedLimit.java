package io.reprise.broker.ra.inbound.ahead;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Bounds the finished messages that a bean has run ahead of: by number for one flow, and by size for the server. Thread-safe, and never blocks. */
public final class UnconfirmedLimit {
    /** Stands for a message's headers and properties, and the objects that track it. */
    private static final int KIB_PER_MESSAGE = 2;

    static final int COMMITS_AFTER_FAILURE = 64;

    private final AtomicInteger suspendedCommits = new AtomicInteger();
    private final Semaphore messages;
    private final Semaphore kibibytes;

    /** What the unconfirmed messages of all of a server's beans may take together. */
    public static final class ServerMemory {
        private static final long MAX_BYTES = 32L << 20;

        private final Semaphore kibibytes;

        public ServerMemory() {
            this(Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / 64));
        }

        ServerMemory(long bytes) {
            kibibytes = new Semaphore((int) (bytes / 1024));
        }
    }

    /** A part of both bounds, which must be {@linkplain #release released} once. */
    record Share(int messages, int kibibytes) {
        static final Share NONE = new Share(0, 0);

        Share plus(Share other) {
            return new Share(messages + other.messages, kibibytes + other.kibibytes);
        }
    }

    public UnconfirmedLimit(int maxMessages, ServerMemory memory) {
        this.messages = new Semaphore(maxMessages);
        this.kibibytes = memory.kibibytes;
    }

    /**
     * Makes the next commits wait, because a delivery has failed. The engine learns of a success only when it is stored. Scattered failures
     * would otherwise reach it in a row, and pause the bean.
     */
    void suspend() {
        suspendedCommits.set(COMMITS_AFTER_FAILURE);
    }

    /** Returns null if the work would exceed a bound, or follows a failure. */
    @Nullable
    Share tryAcquire(WorkUnit work) {
        if (suspendedCommits.get() > 0 && suspendedCommits.getAndDecrement() > 0) {
            return null;
        }
        Share share = new Share(work.acknowledgements().size(), kibibytesOf(work));
        if (!messages.tryAcquire(share.messages())) {
            return null;
        }
        if (!kibibytes.tryAcquire(share.kibibytes())) {
            messages.release(share.messages());
            return null;
        }
        return share;
    }

    void release(Share share) {
        kibibytes.release(share.kibibytes());
        messages.release(share.messages());
    }

    private static int kibibytesOf(WorkUnit work) {
        long total = 0;
        for (Delivery delivery : work.acknowledgements()) {
            total += kibibytesOf(delivery.message());
        }
        for (Message sent : work.publishes()) {
            total += kibibytesOf(sent);
        }
        return (int) Math.min(total, Integer.MAX_VALUE);
    }

    private static long kibibytesOf(Message message) {
        return KIB_PER_MESSAGE + message.bodyLength() / 1024;
    }
}
