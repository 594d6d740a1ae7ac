package io.reprise.broker.engine.deliver.statistics;

import io.reprise.broker.model.endpoint.RedeliveryOverride;

/** The redelivery settings with which a consumer is bound. */
public record ConsumerOverride(String clientName, RedeliveryOverride override) {}
