package io.reprise.broker.model.management;

import java.util.Optional;
import java.util.Set;

/**
 * An endpoint's condition, as the VPN's owner computes it.
 *
 * @param reason a short explanation, which never quotes a payload or an exception's message; empty if the condition is {@code OK}
 * @param msgId the message that causes the condition; 0 if there is none
 * @param deliveryLimit the most deliveries that an active consumer allows, or else the endpoint's limit; 0 means no limit
 * @param deliveryLimitSource {@code endpoint}, or the consumer that sets that limit
 * @param quotaUsedPercent the share of the quota that messages use or prepared transactions have reserved, rounded down
 * @param waitReasons why the endpoint, or one of its consumers, gets no deliveries now
 * @param pause the longest pause of a bean after failures
 * @param leftoverSubscriptions the reason of {@code LEFTOVER_SUBSCRIPTION} if that holds, even while another condition comes first
 */
public record EndpointHealth(
        EndpointCondition condition,
        String reason,
        long msgId,
        int deliveryLimit,
        String deliveryLimitSource,
        long quotaUsedPercent,
        Set<WaitReason> waitReasons,
        Optional<ConsumerPause> pause,
        Optional<String> leftoverSubscriptions) {}
