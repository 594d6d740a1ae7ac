package io.reprise.broker.model.spi.consumer;

import java.time.Duration;

/**
 * When a bean pauses, and how often it then gets a probe.
 *
 * @param bean a name that is the same on every node and after a restart
 * @param failures the failures in a row that pause it; 0 if only a reported outage does
 * @param interval the time between probes; zero if the bean has set none
 * @param serial whether the bean has a single session, and so may depend on the order of its messages
 */
public record PausePolicy(String bean, int failures, Duration interval, boolean serial) {
    private static final Duration DEFAULT_OUTAGE_INTERVAL = Duration.ofSeconds(10);

    /** Returns the time until the next probe; zero if an administrator must resume the bean, which a reported outage never needs. */
    public Duration intervalAfter(boolean outage) {
        return outage && interval.isZero() ? DEFAULT_OUTAGE_INTERVAL : interval;
    }
}
