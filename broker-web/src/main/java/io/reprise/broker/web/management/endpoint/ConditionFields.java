package io.reprise.broker.web.management.endpoint;

import io.reprise.broker.model.management.ConsumerPause;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.management.EndpointView;

/**
 * An endpoint's condition, effective limit and quota use, as attributes of the monitor API.
 *
 * @param condition what is wrong: ok, unavailable, refusing-sends, webhook-down, commit-unfinished, consumer-paused, stuck, blocked, consumer-failing,
 *     discarding, nearly-full, dead-letters, disabled, awaiting-drain, no-consumer, no-selector-match, falling-behind or leftover-subscription
 * @param conditionSeverity the condition's severity: ok, info, warning or critical
 * @param conditionReason a short explanation of the condition; empty if it is ok
 * @param conditionMsgId the message that causes the condition; 0 if there is none
 * @param pausedConsumer the bean that has been paused longest after failures; empty if none is paused
 * @param pausedSinceTime when that bean paused, in seconds since the epoch; 0 if none is paused
 * @param nextProbeTime when its next probe is due, in seconds since the epoch; 0 if none is paused, or an administrator must resume it
 * @param effectiveMaxRedelivery the most deliveries that an active consumer allows, or else maxRedelivery; 0 means no limit
 * @param effectiveMaxRedeliverySource endpoint, or the consumer that sets that limit
 * @param quotaBytes the quota; 0 for a last-value queue
 * @param quotaUsedPercent the share of the quota that its messages use or prepared transactions have reserved, rounded down
 */
public record ConditionFields(
        String condition,
        String conditionSeverity,
        String conditionReason,
        long conditionMsgId,
        String pausedConsumer,
        long pausedSinceTime,
        long nextProbeTime,
        int effectiveMaxRedelivery,
        String effectiveMaxRedeliverySource,
        long quotaBytes,
        long quotaUsedPercent) {

    static ConditionFields of(EndpointView view, EndpointHealth health) {
        return new ConditionFields(
                health.condition().slug(),
                health.condition().severity().slug(),
                health.reason(),
                health.msgId(),
                health.pause().map(ConsumerPause::consumer).orElse(""),
                health.pause().map(ConsumerPause::sinceMillis).orElse(0L) / 1_000,
                health.pause().map(ConsumerPause::nextProbeMillis).orElse(0L) / 1_000,
                health.deliveryLimit(),
                health.deliveryLimitSource(),
                view.settings().maxSpoolBytes(),
                health.quotaUsedPercent());
    }
}
