package io.reprise.broker.engine.deliver;

import java.util.OptionalInt;

/**
 * The delivery history of a message that a session has taken [LOG.md L24].
 *
 * @param attempts the deliveries counted so far
 * @param isBeyondHorizon whether the {@link DeliveryHorizon} must be advanced in the log before the message is
 *     delivered
 * @param suspect whether the message may have been in flight when the broker last crashed
 * @param strikes present if it was unsettled on a lost connection; see {@link RemoteDeliveryHistory}
 */
record ClaimInfo(int attempts, boolean isBeyondHorizon, boolean suspect, OptionalInt strikes) {
    /** Returns whether the log must record this delivery before the application receives it. */
    boolean mustMark() {
        return attempts > 0 || suspect;
    }
}
