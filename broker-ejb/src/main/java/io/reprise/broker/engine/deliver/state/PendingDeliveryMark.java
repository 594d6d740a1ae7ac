package io.reprise.broker.engine.deliver.state;

import io.reprise.broker.engine.log.AckRef;

/**
 * A log record that must be stored before a message reaches the application. It records the delivery attempt, or only
 * advances the {@link DeliveryHorizon} to the message [LOG.md L24].
 *
 * @param attempt the number of the attempt to record; 0 to advance only the horizon
 * @param priority the message's priority, which selects the horizon
 */
public record PendingDeliveryMark(AckRef ref, int attempt, int priority) {}
