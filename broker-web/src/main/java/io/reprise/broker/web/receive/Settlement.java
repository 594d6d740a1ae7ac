package io.reprise.broker.web.receive;

import java.util.Locale;

/** The requested or actual result of settling a received message. */
enum Settlement {
    /** The message is durably acknowledged. */
    ACCEPTED,
    /** The message was returned unprocessed, without counting an attempt. */
    RELEASED,
    /** The attempt is durably counted. The endpoint's settings decide the redelivery delay and dead-lettering. */
    FAILED,
    /** The message cannot be processed, and has been durably dead-lettered. */
    REJECTED,
    /** It is unknown whether the settlement was stored. */
    UNKNOWN,
    /** Another request is currently settling the message. */
    BUSY,
    /** The consumer has no such message. */
    GONE;

    /** Returns the name used in the HTTP API. */
    String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
