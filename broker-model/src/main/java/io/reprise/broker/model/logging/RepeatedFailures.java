package io.reprise.broker.model.logging;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Keeps a failure that every consumer meets at every retry from flooding the log. Thread-safe. */
public final class RepeatedFailures {
    /** Keyed by the root cause's class and origin, because its text names a message or a connection. */
    private static final Map<String, Long> LOGGED_NANOS = new HashMap<>();

    private RepeatedFailures() {}

    /** Returns the given level once a minute for each root cause, and {@code DEBUG} in between. */
    public static Level level(Level level, Throwable failure) {
        return level(level, failure, System.nanoTime());
    }

    static synchronized Level level(Level level, Throwable failure, long nowNanos) {
        Throwable root = failure;
        for (int depth = 0; depth < 20 && root.getCause() != null; depth++) {
            root = root.getCause();
        }
        StackTraceElement[] trace = root.getStackTrace();
        String key = root.getClass().getName() + (trace.length == 0 ? "" : trace[0]);
        LOGGED_NANOS.values().removeIf(loggedNanos -> nowNanos - loggedNanos >= TimeUnit.MINUTES.toNanos(1));
        return LOGGED_NANOS.putIfAbsent(key, nowNanos) == null ? level : Level.DEBUG;
    }
}
