package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.state.EndpointReplay;

/**
 * Limits the rate of one replay. Neither unused time nor undelivered copies accumulate beyond a fraction of a second,
 * so a pause is not followed by a burst. Not thread-safe.
 */
final class ReplayRateLimiter {
    private final int ratePerSecond;
    private final double intervalMillis;

    /** When the next copy may be added. */
    private double dueMillis;

    ReplayRateLimiter(EndpointReplay replay) {
        this.ratePerSecond = replay.ratePerSecond();
        this.intervalMillis = ratePerSecond == 0 ? 0 : 1000.0 / ratePerSecond;
        this.dueMillis = replay.fedMsgs() == 0 ? replay.startedMillis() : replay.fedMillis() + intervalMillis;
    }

    /** Returns how many copies may wait on the endpoint for a consumer to take them. */
    long maxReady() {
        return ratePerSecond == 0 ? Long.MAX_VALUE : messagesIn(500);
    }

    /** Returns how many copies may be added now. */
    int available(long nowMillis) {
        if (ratePerSecond == 0) {
            return Integer.MAX_VALUE;
        }
        double earliestMillis = nowMillis - (messagesIn(250) - 1) * intervalMillis;
        // The upper limit applies when the clock has gone back.
        dueMillis = Math.min(Math.max(dueMillis, earliestMillis), nowMillis + intervalMillis);
        return (int) Math.floor((nowMillis - dueMillis) / intervalMillis) + 1;
    }

    /** Returns when the next copy may be added, in epoch milliseconds. */
    long dueMillis() {
        return (long) Math.ceil(dueMillis);
    }

    void added(int copies) {
        dueMillis += copies * intervalMillis;
    }

    /** At least two where the rate allows it, so that a late timer costs no throughput. */
    private long messagesIn(long millis) {
        return Math.max(Math.min(ratePerSecond, 2), ratePerSecond * millis / 1000);
    }
}
