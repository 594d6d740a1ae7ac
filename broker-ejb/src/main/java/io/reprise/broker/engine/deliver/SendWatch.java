package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.spi.consumer.PollLoop;
import io.reprise.broker.model.work.Uninterruptibly;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Shows a {@link PollLoop} that looks for a further send whether there is one [LOG.md L5]. It has up to two entries for each thread that is looking. Thread-safe.
 *
 * @param <S> what is known of a send
 */
public final class SendWatch<S> {
    static final int MAX_RECORDED = 256;

    private final Map<CompletableFuture<Boolean>, Predicate<S>> looking = new ConcurrentHashMap<>();

    /** Call it before a non-persistent send returns. Does not block. */
    public void sent(S send) {
        if (!looking.isEmpty()) {
            looking.forEach((seen, filter) -> {
                if (filter.test(send)) {
                    seen.complete(true);
                }
            });
        }
    }

    /** Runs a wait, and returns the first sends that were made meanwhile. */
    public List<S> sentDuring(Runnable wait) {
        BlockingQueue<S> sent = new LinkedBlockingQueue<>(MAX_RECORDED);
        CompletableFuture<Boolean> key = new CompletableFuture<>();
        looking.put(key, sent::offer);
        try {
            wait.run();
            return List.copyOf(sent);
        } finally {
            looking.remove(key);
        }
    }

    /**
     * Waits for the earlier sends and a little longer, and returns whether a further send was made meanwhile. It does not wait if the loop expects one.
     *
     * @param oldestNanos when the first of the earlier sends began
     * @param filter runs on senders' threads
     * @param awaitEarlier returns false if they take too long
     */
    public boolean goesOn(PollLoop loop, long oldestNanos, Predicate<S> filter, BooleanSupplier awaitEarlier) {
        if (loop.expectsFurtherSend()) {
            return true;
        }
        CompletableFuture<Boolean> seen = new CompletableFuture<>();
        looking.put(seen, filter);
        try {
            if (!awaitEarlier.getAsBoolean()) {
                return false;
            }
            boolean isSlow = !seen.isDone();
            if (!Uninterruptibly.awaitDone(seen, loop.patienceNanos(oldestNanos))) {
                return false;
            }
            loop.sawFurtherSend(isSlow);
            return true;
        } finally {
            looking.remove(seen);
        }
    }
}
