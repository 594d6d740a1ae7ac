package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.model.delivery.BindRequest;
import java.time.Duration;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Finds the threads of this node that poll different consumers in different sessions. The owner sees only sessions, and needs to know that such
 * polls may belong to one loop [LOG.md L5]. It has at most one entry for each live thread. Thread-safe.
 */
final class PollingThreads {
    /** A thread that pauses for longer begins anew. */
    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

    private final Map<Thread, Poll> latest = new WeakHashMap<>();

    private record Poll(BindRequest consumer, long nanos, boolean spansSessions) {}

    /** Records a receive of the calling thread, and returns whether that thread's receives span sessions. */
    synchronized boolean spansSessions(BindRequest consumer) {
        long nowNanos = System.nanoTime();
        Poll previous = latest.get(Thread.currentThread());
        boolean spans = previous != null
                && nowNanos - previous.nanos() <= MAX_PAUSE_NANOS
                && (previous.spansSessions() || areUnrelated(previous.consumer(), consumer));
        latest.put(Thread.currentThread(), new Poll(consumer, nowNanos, spans));
        return spans;
    }

    /** Whether the owner puts them into no common group. */
    private static boolean areUnrelated(BindRequest one, BindRequest other) {
        boolean sharesSession =
                !one.clientSession().isEmpty() && one.clientSession().equals(other.clientSession());
        return !sharesSession
                && !(one.endpointName().equals(other.endpointName())
                        && one.selector().equals(other.selector()));
    }
}
