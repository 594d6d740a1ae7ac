package io.reprise.broker.ra.inbound;

import java.time.Duration;

/**
 * Computes a session's delay after an unsuccessful delivery, so that neither a poison message nor an exhausted bean
 * pool causes a busy loop [WILDFLY.md 5]. The first failure causes no delay, and a success resets the backoff. Not
 * thread-safe.
 */
final class Backoff {
    private static final Duration INITIAL_FAILURE_DELAY = Duration.ofMillis(10);
    private static final Duration MAX_FAILURE_DELAY = Duration.ofSeconds(1);
    private static final Duration INITIAL_REFUSAL_DELAY = Duration.ofMillis(100);
    private static final Duration MAX_REFUSAL_DELAY = Duration.ofSeconds(5);
    private static final int MAX_DOUBLINGS = 20;

    private int failures;
    private int refusals;

    Duration delayAfter(DeliveryOutcome outcome) {
        return switch (outcome) {
            case DONE, IN_DOUBT -> {
                failures = 0;
                refusals = 0;
                yield Duration.ZERO;
            }
            case BATCH_FAILED -> Duration.ZERO;
            case FAILED -> exponentialDelay(INITIAL_FAILURE_DELAY, failures++ - 1, MAX_FAILURE_DELAY);
            case REFUSED -> exponentialDelay(INITIAL_REFUSAL_DELAY, refusals++, MAX_REFUSAL_DELAY);
        };
    }

    private static Duration exponentialDelay(Duration first, int doublings, Duration longest) {
        if (doublings < 0) {
            return Duration.ZERO;
        }
        Duration pause = first.multipliedBy(1L << Math.min(doublings, MAX_DOUBLINGS));
        return pause.compareTo(longest) > 0 ? longest : pause;
    }
}
