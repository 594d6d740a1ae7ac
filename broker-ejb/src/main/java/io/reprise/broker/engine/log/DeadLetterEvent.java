package io.reprise.broker.engine.log;

import io.reprise.broker.model.delivery.DeathReason;

/**
 * Records why, where and when (epoch milliseconds) a message was dead-lettered, and how often that endpoint had
 * delivered it.
 */
public record DeadLetterEvent(DeathReason reason, String endpointName, long timeMillis, int deliveries) {}
