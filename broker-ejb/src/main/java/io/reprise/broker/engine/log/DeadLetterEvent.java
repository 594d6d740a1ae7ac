package io.reprise.broker.engine.log;

import io.reprise.broker.model.delivery.DeathReason;

/**
 * Records why and where a message was dead-lettered.
 *
 * @param endpointName the source endpoint
 * @param timeMillis in epoch milliseconds
 * @param deliveries the number of deliveries from that endpoint
 */
public record DeadLetterEvent(DeathReason reason, String endpointName, long timeMillis, int deliveries) {}
