package io.reprise.broker.engine.deliver;

import java.util.OptionalInt;

/**
 * The delivery history of a claimed message [LOG.md L24].
 *
 * @param attempts the deliveries counted so far
 * @param isBeyondHorizon whether the delivery horizon must be advanced in the log before the message is delivered
 * @param suspect whether the message may have been in flight when the broker last crashed
 * @param strikes present if the message was open on a lost remote connection
 */
record ClaimInfo(int attempts, boolean isBeyondHorizon, boolean suspect, OptionalInt strikes) {
    /** Returns whether this delivery must be marked in the log before it is presented. */
    boolean mustMark() {
        return attempts > 0 || suspect;
    }
}
