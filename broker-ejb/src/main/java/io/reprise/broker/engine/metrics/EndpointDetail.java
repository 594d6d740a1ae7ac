package io.reprise.broker.engine.metrics;

import io.reprise.broker.engine.metrics.EndpointSeries.Values;

/** Series of an endpoint that need room in the {@link DetailBudget}. Those that a rule combines are exported together or not at all. */
enum EndpointDetail {
    BACKLOG(2),
    RETRYING(1),
    /** The expired and the evicted messages. */
    LOSSES(2),
    REPLAY(3),
    READY(1),
    DELIVERING(1),
    SCHEDULED(1),
    HELD(1),
    UNDELIVERABLE(1);

    private final int samples;

    EndpointDetail(int samples) {
        this.samples = samples;
    }

    int samples() {
        return samples;
    }

    boolean isZero(Values endpoint) {
        return switch (this) {
            case BACKLOG -> endpoint.backlog() == 0 && !endpoint.isLate();
            case RETRYING -> endpoint.due().retrying() == 0;
            case LOSSES -> endpoint.counters().expired() + endpoint.counters().overflowed() == 0;
            case REPLAY -> !endpoint.isReplaying();
            case READY -> endpoint.ready() == 0;
            case DELIVERING -> endpoint.delivering() == 0;
            case SCHEDULED -> endpoint.scheduled() == 0;
            case HELD -> endpoint.metrics().held() == 0;
            case UNDELIVERABLE -> endpoint.undeliverable() == 0;
        };
    }
}
