package io.reprise.broker.model.logging;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Keeps a failure that recurs at every retry from flooding the log. Thread-safe. */
public final class RepeatedFailures {
    private static final RepeatedFailures CONSUMERS = new RepeatedFailures();

    /** Keyed by the root cause's class and origin, because its text names a message or a connection. */
    private final Map<String, Long> loggedNanos = new HashMap<>(0);

    /** As {@link #levelFor}, for the failures that all consumers meet together. */
    public static Level level(Level level, Throwable failure) {
        return CONSUMERS.levelFor(level, failure);
    }

    /** The same for a mistake that throws nothing. Its kind must be a constant. */
    public static Level level(Level level, String kind) {
        return CONSUMERS.levelFor(level, kind, System.nanoTime());
    }

    /** Returns the given level once a minute for each root cause, and {@code DEBUG} in between. */
    public Level levelFor(Level level, Throwable failure) {
        return levelFor(level, failure, System.nanoTime());
    }

    Level levelFor(Level level, Throwable failure, long nowNanos) {
        Throwable root = failure;
        for (int depth = 0; depth < 20 && root.getCause() != null; depth++) {
            root = root.getCause();
        }
        StackTraceElement[] trace = root.getStackTrace();
        return levelFor(level, root.getClass().getName() + (trace.length == 0 ? "" : trace[0]), nowNanos);
    }

    private synchronized Level levelFor(Level level, String key, long nowNanos) {
        loggedNanos.values().removeIf(nanos -> nowNanos - nanos >= TimeUnit.MINUTES.toNanos(1));
        return loggedNanos.putIfAbsent(key, nowNanos) == null ? level : Level.DEBUG;
    }
}
