package io.reprise.broker.web.push;

/** How the posting of a message ended. */
sealed interface PostOutcome {
    /** 2xx: the target has it. */
    record Taken() implements PostOutcome {}

    /** The request was sent, or begun to be, and not answered with 2xx: a failed attempt. */
    record Failed(String reason) implements PostOutcome {}

    /** The target asked for a pause, with 429, or with 503 and {@code Retry-After}. The attempt is not counted. */
    record Throttled(String reason, RetryAfter retryAfter) implements PostOutcome {}

    /** There was no connection on which to send it: the target has not seen a byte of it. */
    record Unreached(String reason) implements PostOutcome {}
}
