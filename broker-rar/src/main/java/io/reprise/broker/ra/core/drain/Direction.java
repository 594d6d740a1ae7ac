package io.reprise.broker.ra.core.drain;

/** The rules of a move in one direction. A refusal by either broker is an exception. */
interface Direction {
    /** Returns the number of messages that are still at the source. */
    long remaining(Pairing pairing);

    /** Whether the target needs a queue or subscription that it does not have. */
    boolean needsTarget(Pairing pairing);

    /** Throws a {@code BrokerException} if the destination cannot be moved. Changes nothing. */
    void check(Pairing pairing);

    void createTarget(Pairing pairing);

    /** Moves or skips the next messages. Returns false if none is available. */
    boolean moveBatch(Pairing pairing, Attempts attempts);

    /** Explains why the source can count messages of which none is available. */
    String unavailableReason();
}
