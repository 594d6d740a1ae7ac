package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.ra.inbound.outcome.DeliveryOutcome;
import java.util.concurrent.atomic.LongAdder;

/** Counts an activation's successful and failed deliveries. Thread-safe. */
final class ActivationCounters {
    private final LongAdder delivered = new LongAdder();
    private final LongAdder failed = new LongAdder();

    /** A delivery that the container refused, that failed as part of a batch, or that is in doubt is neither a success nor a failure. */
    void recordOutcome(DeliveryOutcome outcome) {
        switch (outcome) {
            case DONE -> delivered.increment();
            case FAILED, REJECTED -> failed.increment();
            case REFUSED, BATCH_FAILED, IN_DOUBT -> {}
        }
    }

    long delivered() {
        return delivered.sum();
    }

    long failed() {
        return failed.sum();
    }
}
