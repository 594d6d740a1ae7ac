package io.reprise.broker.engine.log;

import io.reprise.broker.model.delivery.DeathReason;

/**
 * Records why, where and when (epoch milliseconds) a message was dead-lettered, and how often that endpoint had
 * delivered it.
 *
 * @param recoveryCommitNo where the recovery began that was redoing the message; 0 if none was [LOG.md L39]
 * @param onTopicEndpoint false for a queue, and for any endpoint in the data of a release 1.x
 */
public record DeadLetterEvent(
        DeathReason reason,
        String endpointName,
        long timeMillis,
        int deliveries,
        long recoveryCommitNo,
        boolean onTopicEndpoint) {

    public DeadLetterEvent(DeathReason reason, String endpointName, long timeMillis, int deliveries) {
        this(reason, endpointName, timeMillis, deliveries, 0, false);
    }
}
