package io.reprise.broker.engine.deliver;

import java.util.OptionalInt;

/**
 * What is known of a claimed message before it is delivered [LOG.md L24].
 *
 * @param attempts deliveries counted so far
 * @param isBeyond whether deliveries may come as far as to it only once the log says so
 * @param suspect whether it may have been in flight when the broker last stopped uncleanly
 * @param strikes present if it was open on a lost remote connection
 */
record Outlook(int attempts, boolean isBeyond, boolean suspect, OptionalInt strikes) {
    /** Whether this delivery must be in the log before it is presented. */
    boolean mustMark() {
        return attempts > 0 || suspect;
    }
}
