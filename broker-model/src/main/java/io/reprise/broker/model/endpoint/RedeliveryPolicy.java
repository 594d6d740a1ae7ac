package io.reprise.broker.model.endpoint;

import io.reprise.broker.model.work.ExponentialBackoff;

/**
 * The delivery limit and back-off that result from an endpoint's settings and a consumer's overrides.
 *
 * @param maxDeliveries total deliveries; 0 is no limit
 * @param delayEnabled whether a failed message waits at all
 * @param initialIntervalMillis the wait after the first failure, ms
 * @param maxIntervalMillis the longest wait, ms
 * @param multiplierPercent each wait as a percentage of the one before; 200 doubles it
 * @deprecated The broker does not use this type. Read the values from {@link EndpointSettings} and {@link RedeliveryOverride}.
 */
@Deprecated
public record RedeliveryPolicy(
        int maxDeliveries,
        boolean delayEnabled,
        long initialIntervalMillis,
        long maxIntervalMillis,
        int multiplierPercent) {

    /** Returns whether a message with this many deliveries has reached the limit. */
    public boolean isExhausted(int deliveries) {
        return maxDeliveries > 0 && deliveries >= maxDeliveries;
    }

    /**
     * Returns the delay after the given number of failures: initial × multiplier^(failures−1), capped at the maximum.
     * Returns 0 if the delay is disabled.
     */
    public long delayMillis(int failures) {
        var backoff = new ExponentialBackoff(initialIntervalMillis, multiplierPercent / 100.0, maxIntervalMillis);
        return delayEnabled ? backoff.millisAfter(failures) : 0;
    }
}
