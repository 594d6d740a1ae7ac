package io.reprise.broker.engine.log;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.forwarding.SinceLevel;
import org.jspecify.annotations.Nullable;

/**
 * One acknowledgement, as a recovery needs it [LOG.md L44].
 *
 * @param msgId the id under which the message was published
 * @param order its {@link WorkOrder}
 * @param recoveryCommitNo where the recovery began that delivered it again; 0 for other deliveries
 * @param deadLetter the dead-letter details that the consumer saw
 */
@SinceLevel(3)
public record Consumption(
        long endpointId,
        long msgId,
        long order,
        long recoveryCommitNo,
        @Nullable DeadLetter deadLetter) {}
