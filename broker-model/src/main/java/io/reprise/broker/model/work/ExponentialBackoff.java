package io.reprise.broker.model.work;

import java.time.Duration;

/** Delays that grow by a factor after each failure, up to a maximum. Immutable: the caller counts the failures. */
public record ExponentialBackoff(long initialMillis, double multiplier, long maxMillis) {
    public static ExponentialBackoff doubling(Duration initial, Duration max) {
        return new ExponentialBackoff(initial.toMillis(), 2, max.toMillis());
    }

    /** Returns initial × multiplier^(failures − 1), up to the maximum, and 0 before the first failure. Never overflows. */
    public long millisAfter(long failures) {
        return failures < 1 ? 0 : (long) Math.min(initialMillis * Math.pow(multiplier, failures - 1.0), maxMillis);
    }

    /** Returns {@link #millisAfter} as a duration. */
    public Duration delayAfter(long failures) {
        return Duration.ofMillis(millisAfter(failures));
    }
}
