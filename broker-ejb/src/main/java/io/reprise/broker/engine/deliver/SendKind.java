package io.reprise.broker.engine.deliver;

/** What a sender's own calls show about one of its non-persistent sends; see {@link SendBacks}. */
public enum SendKind {
    /** They show nothing, so the consumer's receives decide whether a poll waits for it. */
    ORDINARY,

    /** It may send a received message back. No receive waits for it. */
    SENT_BACK,

    /** It is one of several in a row, and does not count as sent back, whatever the consumer has received. */
    BURST
}
