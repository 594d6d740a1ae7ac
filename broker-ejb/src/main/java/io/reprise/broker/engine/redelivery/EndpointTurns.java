package io.reprise.broker.engine.redelivery;

import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Shares a background task between endpoints [LOG.md L56]. Each endpoint with work gets a turn of about a page, so two million expired messages on one
 * queue delay another queue's by that page. A sweep that fails is dropped, and does not stop the others. Used by one thread at a time.
 */
final class EndpointTurns {
    private static final int MESSAGES_PER_TURN = 1_000;

    /** A run then gives up its thread, which all VPNs share. */
    private static final int MESSAGES_PER_RUN = 20_000;

    /** How often a busy task looks for further endpoints with work. */
    private static final long SEARCH_INTERVAL_MILLIS = 500;

    private final InstantSource clock;
    private final Map<Long, Set<Sweep>> sweeps = new LinkedHashMap<>();
    private long searchedMillis;
    private @Nullable RuntimeException failure;

    /** One pass over some of an endpoint's messages. */
    interface Sweep {
        /** Returns the number of messages that it examined. */
        int nextPage();

        boolean isDone();
    }

    EndpointTurns(InstantSource clock) {
        this.clock = clock;
    }

    /** Does nothing if an equal sweep is waiting. */
    void add(long endpointId, Sweep sweep) {
        sweeps.computeIfAbsent(endpointId, none -> new LinkedHashSet<>()).add(sweep);
    }

    boolean has(long endpointId) {
        return sweeps.containsKey(endpointId);
    }

    boolean hasMore() {
        return !sweeps.isEmpty();
    }

    /** @param search calls {@link #add} for the work that is due */
    void run(Runnable search) {
        failure = null;
        int examined = 0;
        do {
            if (!hasMore() || Math.abs(clock.millis() - searchedMillis) >= SEARCH_INTERVAL_MILLIS) {
                search.run();
                searchedMillis = clock.millis();
            }
            examined += hasMore() ? takeTurn() : 0;
        } while (hasMore() && examined < MESSAGES_PER_RUN);
        if (failure != null) {
            throw failure;
        }
    }

    private int takeTurn() {
        long endpointId = sweeps.keySet().iterator().next();
        Set<Sweep> waiting = Objects.requireNonNull(sweeps.remove(endpointId));
        int examined = 0;
        while (!waiting.isEmpty() && examined < MESSAGES_PER_TURN) {
            Sweep sweep = waiting.iterator().next();
            waiting.remove(sweep);
            try {
                examined += sweep.nextPage();
                if (!sweep.isDone()) {
                    waiting.add(sweep);
                }
            } catch (RuntimeException e) {
                failure = e;
                examined += MESSAGES_PER_TURN;
            }
        }
        if (!waiting.isEmpty()) {
            sweeps.put(endpointId, waiting);
        }
        return examined;
    }
}
