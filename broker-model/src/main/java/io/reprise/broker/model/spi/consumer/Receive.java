package io.reprise.broker.model.spi.consumer;

import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * The time-out of a take for which a client waits. Such a take sees every non-persistent send that returned before the client asked, and
 * may wait briefly for its commit [LOG.md L5]. A plain {@link ConsumerSession.Poll} counts as a receive that begins with the take.
 *
 * @param startNanos when the client asked, in {@link System#nanoTime}. One request may need several takes
 */
public record Receive(long startNanos, BooleanSupplier timedOut) implements BooleanSupplier {
    @Override
    public boolean getAsBoolean() {
        return timedOut.getAsBoolean();
    }

    /** Returns when the client asked; empty for a take that pushes messages to a listener. */
    public static OptionalLong startOf(BooleanSupplier timedOut) {
        if (timedOut instanceof Receive receive) {
            return OptionalLong.of(receive.startNanos);
        }
        return timedOut instanceof ConsumerSession.Poll ? OptionalLong.of(System.nanoTime()) : OptionalLong.empty();
    }

    /** Whether the time-out is a {@link ConsumerSession.Poll}, or wraps one. */
    public static boolean isPoll(BooleanSupplier timedOut) {
        return unwrap(timedOut) instanceof ConsumerSession.Poll;
    }

    /** Whether the time-out is a {@link ConsumerSession.LastTake}, or wraps one. */
    public static boolean isLast(BooleanSupplier timedOut) {
        return unwrap(timedOut) instanceof ConsumerSession.LastTake;
    }

    private static BooleanSupplier unwrap(BooleanSupplier timedOut) {
        return timedOut instanceof Receive receive ? receive.timedOut : timedOut;
    }
}
