package io.reprise.broker.engine.commit;

/**
 * Decides whether remote consumers stay asleep while the {@link Committer} waits for its callers ({@link GroupCommit}). They do only while
 * callers keep returning. A caller that awaits a consumer's reply cannot return meanwhile, so each wait in vain makes the next attempt
 * rarer. Used only by the committer.
 */
final class WakeUpPolicy {
    private static final int MAX_BACKOFF_WAITS = 256;

    private boolean callersReturned;
    private int backoffWaits;
    private int waitsToSkip;

    boolean holdsDuringWait() {
        return callersReturned && waitsToSkip == 0;
    }

    /** Records whether any wake-ups were held during a wait, and whether the callers came back. */
    void waitEnded(boolean held, boolean returned) {
        callersReturned = returned;
        if (!held) {
            waitsToSkip = Math.max(0, waitsToSkip - 1);
        } else if (returned) {
            backoffWaits = backoffWaits * 3 / 4;
        } else {
            backoffWaits = Math.min(MAX_BACKOFF_WAITS, 2 * backoffWaits + 2);
            waitsToSkip = backoffWaits;
        }
    }

    /** Records that the committer expected no callers after an entry. */
    void waitSkipped() {
        callersReturned = false;
    }
}
