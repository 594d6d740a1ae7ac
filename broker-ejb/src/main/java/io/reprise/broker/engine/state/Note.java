package io.reprise.broker.engine.state;

import java.util.OptionalInt;

/**
 * The durable delivery state of one message on one endpoint. Most messages have none.
 *
 * @param attempts the delivery attempts counted so far
 * @param presented the number of the attempt that the log marks as in progress; 0 if none [LOG.md L24]
 * @param delayedUntilMillis the earliest delivery time, in epoch milliseconds; 0 means immediately
 * @param rootMsgId the original whose body a moved message shares; otherwise 0 [LOG.md L13]
 * @param expirationMillis a replayed copy's expiration time, in epoch milliseconds; 0 if it never expires or is not a
 *     copy
 * @param doubt 0 if the message is not under suspicion; otherwise one plus the lost connections attributed to it
 * @param asOf the commit that the loaded checkpoint row reflects; 0 if it was not loaded
 */
public record Note(
        int attempts,
        int presented,
        long delayedUntilMillis,
        long rootMsgId,
        long expirationMillis,
        int doubt,
        long asOf) {
    static final Note NONE = new Note(0, 0, 0, 0, 0, 0, 0);

    /** Returns how many lost connections are attributed to the message; empty if it is not under suspicion. */
    public OptionalInt strikes() {
        return doubt == 0 ? OptionalInt.empty() : OptionalInt.of(doubt - 1);
    }

    Note withAttempts(int newAttempts, long delayedUntil) {
        return new Note(newAttempts, 0, delayedUntil, rootMsgId, expirationMillis, doubt, 0);
    }

    Note presented(int attempt) {
        return new Note(attempts, attempt, delayedUntilMillis, rootMsgId, expirationMillis, doubt, 0);
    }

    Note withDelay(long untilMillis) {
        return new Note(attempts, presented, untilMillis, rootMsgId, expirationMillis, doubt, 0);
    }

    Note withStrikes(int strikes) {
        return new Note(attempts, presented, delayedUntilMillis, rootMsgId, expirationMillis, strikes + 1, 0);
    }

    Note withRoot(long root) {
        return new Note(attempts, presented, delayedUntilMillis, root, expirationMillis, doubt, 0);
    }

    Note withExpiration(long atMillis) {
        return new Note(attempts, presented, delayedUntilMillis, rootMsgId, atMillis, doubt, 0);
    }

    /** Returns whether all values are at their defaults, so that the note need not be stored. */
    public boolean isEmpty() {
        return rootMsgId == 0 && !affectsDelivery();
    }

    /** Returns false if the note at most names the original of a moved message. */
    public boolean affectsDelivery() {
        return attempts != 0 || presented != 0 || delayedUntilMillis != 0 || expirationMillis != 0 || doubt != 0;
    }
}
