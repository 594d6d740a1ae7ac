package io.reprise.broker.model.endpoint;

import java.util.Optional;

/**
 * A consumer's redelivery settings, which apply to its own failures. Each value that is present overrides the
 * corresponding endpoint setting, and has the same range and unit.
 *
 * @param maxRedelivery the maximum total number of deliveries; 0 means no limit
 * @param delayEnabled whether redelivery is delayed
 * @param initialIntervalMillis the delay after the first failure
 * @param maxIntervalMillis the maximum delay
 * @param multiplierPercent the growth of the delay after each failure; 200 doubles it
 */
public record RedeliveryOverride(
        Optional<Integer> maxRedelivery,
        Optional<Boolean> delayEnabled,
        Optional<Long> initialIntervalMillis,
        Optional<Long> maxIntervalMillis,
        Optional<Integer> multiplierPercent) {
    /** Overrides nothing. */
    public static final RedeliveryOverride NONE = new RedeliveryOverride(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
}
