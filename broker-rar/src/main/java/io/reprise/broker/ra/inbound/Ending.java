package io.reprise.broker.ra.inbound;

/** What became of one delivery. */
enum Ending {
    /** Acknowledged, or about to be in a batch. */
    DONE,
    /** Failed: it comes again, counted. */
    FAILED,
    /** Given back: it comes again, uncounted. */
    REFUSED,
    /** Its batch failed. It is delivered again in its own transaction, uncounted. */
    BATCH_FAILED,
    /** Prepared and undecided: the transaction manager's recovery will tell. */
    IN_DOUBT
}
