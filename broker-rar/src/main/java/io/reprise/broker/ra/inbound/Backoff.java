package io.reprise.broker.ra.inbound;

import java.time.Duration;

/**
 * Computes a session's delay after an unsuccessful delivery, so that neither a poison message nor an exhausted bean
 * pool causes a busy loop [WILDFLY.md 5]. The first failure causes no delay, and a success resets the backoff. Not
 * thread-safe.
 */
final class Backoff {
    private static final Duration FIRST_AFTER_FAILURE = Duration.ofMillis(10);
    private static final Duration LONGEST_AFTER_FAILURE = Duration.ofSeconds(1);
    private static final Duration FIRST_AFTER_REFUSAL = Duration.ofMillis(100);
    private static final Duration LONGEST_AFTER_REFUSAL = Duration.ofSeconds(5);
    private static final int MAX_DOUBLINGS = 20;

    private int failures;
    private int refusals;

    Duration after(Ending ending) {
        return switch (ending) {
            case DONE, IN_DOUBT -> {
                failures = 0;
                refusals = 0;
                yield Duration.ZERO;
            }
            case BATCH_FAILED -> Duration.ZERO;
            case FAILED -> doubled(FIRST_AFTER_FAILURE, failures++ - 1, LONGEST_AFTER_FAILURE);
            case REFUSED -> doubled(FIRST_AFTER_REFUSAL, refusals++, LONGEST_AFTER_REFUSAL);
        };
    }

    private static Duration doubled(Duration first, int doublings, Duration longest) {
        if (doublings < 0) {
            return Duration.ZERO;
        }
        Duration pause = first.multipliedBy(1L << Math.min(doublings, MAX_DOUBLINGS));
        return pause.compareTo(longest) > 0 ? longest : pause;
    }
}
