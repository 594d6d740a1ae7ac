package io.reprise.broker.ra.inbound.ahead;

import io.reprise.broker.model.publish.WorkUnit;

/**
 * Stores a session's finished deliveries while the session goes on.
 *
 * <ol>
 *   <li>The session offers each finished delivery to {@link #takeOver}, and commits those itself that are declined.
 *   <li>Before it fails a delivery, it calls {@link #beforeFailure}.
 *   <li>When it closes, it calls {@link #close}, on a thread that may wait if it {@link #hasUnconfirmed}.
 * </ol>
 */
public interface BackgroundCommits {
    BackgroundCommits NONE = new BackgroundCommits() {
        @Override
        public boolean takeOver(WorkUnit work) {
            return false;
        }

        @Override
        public void beforeFailure() {}

        @Override
        public boolean hasUnconfirmed() {
            return false;
        }

        @Override
        public void close() {}
    };

    /** Returns true if this stores the work, and false if the caller must commit it. */
    boolean takeOver(WorkUnit work);

    /** Waits for the session's unconfirmed work, so that the engine learns of those successes first. */
    void beforeFailure();

    /** Whether {@link #close} may have to wait for a commit. Any thread. */
    boolean hasUnconfirmed();

    void close();
}
