package io.reprise.broker.it.crash;

/**
 * Where a {@link CrashPoint} stops the first phase of a transaction that inserts a row and sends a message. The broker's prepare has
 * started in each position, and the broker's second resource has not voted, so the transaction must roll back.
 */
enum SenderPosition {
    /** The database is prepared, and the sender's resource has not voted. */
    AFTER_DATABASE(true, true),
    /** The sender's resource has voted, and the database is not prepared. */
    AFTER_SENDER(false, true),
    AFTER_DATABASE_AND_SENDER(true, false),
    AFTER_SENDER_AND_DATABASE(false, false);

    final boolean insertsFirst;
    final boolean isBetween;

    SenderPosition(boolean insertsFirst, boolean isBetween) {
        this.insertsFirst = insertsFirst;
        this.isBetween = isBetween;
    }

    /** The broker's second resource and its decision keeper come last. */
    int laterResources() {
        return isBetween ? 3 : 2;
    }
}
