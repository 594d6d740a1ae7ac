package io.reprise.broker.ra.inbound.session;

import io.reprise.broker.ra.inbound.settings.ActivationSettings;
import java.time.InstantSource;

/** The limits of one transaction: on time, so that a slow bean does not time out, on size, for the heap, and its session's rate. */
record BatchLimit(int maxMessages, long maxMillis, RateLimit rate, InstantSource clock) {
    private static final long MAX_MILLIS = 1_000;
    private static final long MAX_BYTES = 4 << 20;

    static BatchLimit of(ActivationSettings.Delivery settings, InstantSource clock) {
        long timeoutMillis = settings.transactionTimeout().toMillis();
        return new BatchLimit(
                settings.maxMessagesPerTransaction(),
                timeoutMillis == 0 ? MAX_MILLIS : Math.min(MAX_MILLIS, timeoutMillis / 2),
                new RateLimit(settings.maxRatePerSecond(), clock),
                clock);
    }

    boolean allowsBatches() {
        return maxMessages > 1;
    }

    boolean isSpent(long bodyBytes, long startMillis) {
        return bodyBytes >= MAX_BYTES
                || clock.millis() - startMillis >= maxMillis
                || !rate.untilNextDelivery().isZero();
    }
}
