package io.reprise.broker.web.push;

sealed interface PostOutcome {
    /** The target accepted the message with a 2xx status. */
    record Accepted() implements PostOutcome {}

    /** The request was sent, at least in part, but got no 2xx response. This counts as a failed attempt. */
    record Failed(String reason, int status, String response) implements PostOutcome {
        /** The target did not answer. */
        Failed(String reason) {
            this(reason, 0, "");
        }
    }

    /** The target asked for a pause, with 429, or with 503 and {@code Retry-After}. The attempt is not counted. */
    record Throttled(String reason, RetryAfter retryAfter) implements PostOutcome {}

    /** No connection could be established, so the target has received nothing. */
    record Unreachable(String reason) implements PostOutcome {}
}
