package io.reprise.broker.ra.inbound.session;

import java.time.Duration;
import java.time.InstantSource;

/** Applies {@code consumerMaxRate} to one session. As on Artemis, a second's messages may come at once. Used by one thread at a time. */
final class RateLimit {
    private static final long WINDOW_MILLIS = 1_000;

    private final int messagesPerSecond;
    private final InstantSource clock;
    private long windowStartMillis;
    private int delivered;

    /** @param messagesPerSecond 0 or less for no limit */
    RateLimit(int messagesPerSecond, InstantSource clock) {
        this.messagesPerSecond = messagesPerSecond;
        this.clock = clock;
    }

    void countDelivery() {
        if (messagesPerSecond <= 0) {
            return;
        }
        if (delivered == 0 || restOfWindow().isZero()) {
            windowStartMillis = clock.millis();
            delivered = 0;
        }
        delivered++;
    }

    Duration untilNextDelivery() {
        return messagesPerSecond > 0 && delivered >= messagesPerSecond ? restOfWindow() : Duration.ZERO;
    }

    /** A clock that is set back ends the window. */
    private Duration restOfWindow() {
        long elapsedMillis = clock.millis() - windowStartMillis;
        return Duration.ofMillis(elapsedMillis < 0 ? 0 : Math.max(0, WINDOW_MILLIS - elapsedMillis));
    }
}
