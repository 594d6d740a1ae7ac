package io.reprise.broker.engine.deliver;

/** How a delivery relates to the others in its transaction. See ADR 31. */
enum BatchRole {
    /** Its consumer does not use batches. */
    NONE,
    /** It may have failed before, so it has its transaction to itself. */
    RETRY,
    /** No other delivery has joined it yet, so a failure is its own. */
    FIRST,
    /** One of several. A failure cannot be attributed to it. */
    MEMBER;

    /** Whether more deliveries may join it. If so it is never marked in the log, because a crash counts marked deliveries. */
    boolean isShareable() {
        return this == FIRST || this == MEMBER;
    }
}
