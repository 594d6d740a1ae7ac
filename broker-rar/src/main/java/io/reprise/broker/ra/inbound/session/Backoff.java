package io.reprise.broker.ra.inbound.session;

import io.reprise.broker.model.work.ExponentialBackoff;
import io.reprise.broker.ra.inbound.outcome.DeliveryOutcome;
import java.time.Duration;

/**
 * Computes a session's delay after an unsuccessful delivery, so that neither a poison message nor an exhausted bean
 * pool causes a busy loop [WILDFLY.md 5]. The first failure causes no delay, and a success resets the backoff. Not
 * thread-safe.
 *
 * <p>Failures of different messages may be an outage, which would dead-letter a backlog at full speed. They add up, unless the bean names its
 * outages, for which the engine pauses it.
 */
final class Backoff {
    private static final ExponentialBackoff AFTER_FAILURE =
            ExponentialBackoff.doubling(Duration.ofMillis(10), Duration.ofSeconds(1));
    private static final ExponentialBackoff AFTER_REFUSAL =
            ExponentialBackoff.doubling(Duration.ofMillis(100), Duration.ofSeconds(5));

    private final boolean namesOutages;
    private long lastMsgId;
    private int failures;
    private int refusals;

    Backoff(boolean namesOutages) {
        this.namesOutages = namesOutages;
    }

    Duration delayAfter(DeliveryOutcome outcome, long msgId) {
        if (namesOutages && msgId != lastMsgId) {
            failures = 0;
        }
        lastMsgId = msgId;
        return delayAfter(outcome);
    }

    Duration delayAfter(DeliveryOutcome outcome) {
        return switch (outcome) {
            case DONE, IN_DOUBT -> {
                failures = 0;
                refusals = 0;
                yield Duration.ZERO;
            }
            case BATCH_FAILED, REJECTED -> Duration.ZERO;
            case FAILED -> AFTER_FAILURE.delayAfter(failures++);
            case REFUSED -> AFTER_REFUSAL.delayAfter(++refusals);
        };
    }
}
