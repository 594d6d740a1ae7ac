package io.reprise.broker.model.spi;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The moment whose non-persistent sends a read of statistics must see [LOG.md L5]. That is normally the moment of each call. A request that
 * makes many calls, such as a list of 1,000 busy queues, fixes it for its thread, and so waits for a commit once instead of once for each row.
 */
public final class ReadStart {
    private static final ThreadLocal<@Nullable Long> FIXED = new ThreadLocal<>();
    private static final long LONG_AGO_NANOS = Long.MAX_VALUE / 4;

    private ReadStart() {}

    /** Returns the moment for a call on this thread, in {@link System#nanoTime}. */
    public static long nanos() {
        Long fixed = FIXED.get();
        return fixed == null ? System.nanoTime() : fixed;
    }

    /** Runs the calls of one request, which must not send. */
    public static <T extends @Nullable Object> T asOneRead(Supplier<T> calls) {
        return at(nanos(), calls);
    }

    /** Runs calls that report the last commit, and wait for no send. */
    public static <T extends @Nullable Object> T withoutWaiting(Supplier<T> calls) {
        return at(System.nanoTime() - LONG_AGO_NANOS, calls);
    }

    private static <T extends @Nullable Object> T at(long nanos, Supplier<T> calls) {
        Long outer = FIXED.get();
        FIXED.set(nanos);
        try {
            return calls.get();
        } finally {
            if (outer == null) {
                FIXED.remove();
            } else {
                FIXED.set(outer);
            }
        }
    }
}
