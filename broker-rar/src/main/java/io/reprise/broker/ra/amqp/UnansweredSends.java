package io.reprise.broker.ra.amqp;

import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * A connection's non-persistent sends that have no outcome yet. Their client does not wait for one, so it may poll before the engine knows of them
 * [LOG.md L5]. {@link Commits} bounds them. Used on the event loop.
 */
final class UnansweredSends {
    /** A poll considers the latest sends to so many destinations. */
    private static final int MAX_DESTINATIONS = 32;

    private final Deque<Send> sends = new ArrayDeque<>();
    private final LongSupplier nanoTime;

    record Send(TopicName destination, PendingOutcome outcome, long nanos) {}

    UnansweredSends(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    Send add(TopicName destination, PendingOutcome outcome) {
        Send send = new Send(destination, outcome, nanoTime.getAsLong());
        sends.add(send);
        return send;
    }

    void remove(Send answered) {
        sends.remove(answered);
    }

    /** Completes, on any thread, once each destination's latest send has an outcome or is known not to be wanted. */
    CompletableFuture<?> answered(Function<TopicName, CompletableFuture<Boolean>> isWanted) {
        Map<TopicName, CompletableFuture<?>> waits = new HashMap<>();
        for (Iterator<Send> each = sends.descendingIterator(); each.hasNext() && waits.size() < MAX_DESTINATIONS; ) {
            Send send = each.next();
            waits.computeIfAbsent(send.destination(), topic -> answered(send, isWanted.apply(topic)));
        }
        return CompletableFuture.allOf(waits.values().toArray(CompletableFuture<?>[]::new));
    }

    private static CompletableFuture<?> answered(Send send, CompletableFuture<Boolean> isWanted) {
        CompletableFuture<Boolean> passed = new CompletableFuture<>();
        var unused = isWanted.thenAccept(wanted -> {
            if (!wanted) {
                passed.complete(true);
            }
        });
        if (!passed.isDone()) {
            send.outcome().whenSettled(Runnable::run, outcome -> passed.complete(true));
        }
        return passed;
    }

    /** Returns how long a poll may still wait. The limit runs from the oldest send, so that none waits once a commit hangs. */
    long leftNanos(Duration limit) {
        Send oldest = sends.peek();
        return oldest == null ? 0 : Math.max(0, limit.toNanos() - (nanoTime.getAsLong() - oldest.nanos()));
    }
}
