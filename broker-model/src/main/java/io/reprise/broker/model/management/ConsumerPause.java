package io.reprise.broker.model.management;

import java.time.Instant;

/**
 * A bean's pause after failures. See docs/redelivery.md.
 *
 * @param consumer the name of the bean's activation
 * @param cause why it paused; it quotes no payload and no exception's message
 * @param sinceMillis when it paused, in epoch milliseconds
 * @param nextProbeMillis from when it gets its next probe, in epoch milliseconds; 0 if an administrator must resume it
 * @param msgId the message that failed last and is still on the endpoint; 0 if there is none
 */
public record ConsumerPause(String consumer, String cause, long sinceMillis, long nextProbeMillis, long msgId) {
    /** Returns the cause, and what happens next. */
    public String describe() {
        return cause
                + (nextProbeMillis == 0
                        ? "; an administrator must resume it"
                        : "; the next probe is due at " + Instant.ofEpochSecond(nextProbeMillis / 1_000));
    }
}
