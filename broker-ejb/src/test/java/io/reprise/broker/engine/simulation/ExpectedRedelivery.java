package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.work.ExponentialBackoff;

/** The delivery limit and the delays that follow from an endpoint's settings. */
record ExpectedRedelivery(EndpointSettings settings) {
    /** Returns 0 if there is no limit. */
    int maxDeliveries() {
        return settings.maxRedelivery();
    }

    boolean isExhausted(int deliveries) {
        return maxDeliveries() > 0 && deliveries >= maxDeliveries();
    }

    long delayMillis(int failures) {
        var backoff = new ExponentialBackoff(
                settings.redeliveryDelayInitialInterval().toMillis(),
                settings.redeliveryDelayMultiplierPercent() / 100.0,
                settings.redeliveryDelayMaxInterval().toMillis());
        return settings.redeliveryDelayEnabled() ? backoff.millisAfter(failures) : 0;
    }
}
