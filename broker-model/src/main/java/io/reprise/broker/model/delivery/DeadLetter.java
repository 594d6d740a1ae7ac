package io.reprise.broker.model.delivery;

/**
 * Records when and why a message was first dead-lettered. The topic, original id and publish time remain part of the
 * message.
 *
 * @param endpointName the source endpoint
 * @param timeMillis when the message was dead-lettered, in Unix milliseconds
 * @param deliveryCount the number of deliveries from the source endpoint
 */
public record DeadLetter(DeathReason reason, String endpointName, long timeMillis, int deliveryCount) {}
