package io.reprise.broker.engine.deliver.state;

import java.util.OptionalInt;

/**
 * The delivery history of a message that a session has taken [LOG.md L24].
 *
 * @param attempts the deliveries counted so far
 * @param isBeyondHorizon whether the {@link DeliveryHorizon} must be advanced in the log before the message is delivered
 * @param suspect whether the message may have been in flight when the broker last crashed
 * @param strikes present if it was unsettled on a lost connection, with the number of losses attributed to it; see
 *     {@code RemoteDeliveryHistory}
 * @param annotations see {@code ConsumerAnnotations}
 * @param rejected whether its last delivery ended in a rollback that rejected it
 */
public record ClaimInfo(
        int attempts,
        boolean isBeyondHorizon,
        boolean suspect,
        OptionalInt strikes,
        byte[] annotations,
        boolean rejected) {
    /** Returns whether this delivery must be stored in the database before the application receives it. */
    public boolean mustMark() {
        return attempts > 0 || suspect;
    }
}
