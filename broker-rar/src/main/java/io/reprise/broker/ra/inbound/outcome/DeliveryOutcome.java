package io.reprise.broker.ra.inbound.outcome;

public enum DeliveryOutcome {
    /** The message was acknowledged, or its acknowledgement is on its way. */
    DONE,
    /** The delivery failed. The message is redelivered, and the attempt is counted. */
    FAILED,
    /** The bean threw a reject exception. The message is dead-lettered. */
    REJECTED,
    /** The bean did not get the message. It is redelivered without counting an attempt. */
    REFUSED,
    /** Its batch failed, or an earlier commit that it had to follow. The message is redelivered in a transaction of its own, and no attempt is counted. */
    BATCH_FAILED,
    /** The transaction is prepared but undecided. The transaction manager's recovery will resolve it. */
    IN_DOUBT
}
