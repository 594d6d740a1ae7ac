package io.reprise.broker.ra.inbound.ahead;

import io.reprise.broker.model.delivery.Delivery;
import java.util.List;

/**
 * Keeps a session's deliveries from overtaking earlier ones whose {@linkplain BackgroundCommits background commit} fails.
 *
 * <ol>
 *   <li>Before the bean gets a message, the session asks {@link #admitsNext}.
 *   <li>Before the session commits a delivery itself, it calls {@link #awaitPredecessors}.
 *   <li>If that returns false, it does not commit, and passes the delivery to {@link #repeat}.
 * </ol>
 */
public interface CommitOrder {
    /** For a session whose deliveries do not depend on each other. */
    CommitOrder NONE = new CommitOrder() {
        @Override
        public boolean admitsNext() {
            return true;
        }

        @Override
        public boolean awaitPredecessors() {
            return true;
        }

        @Override
        public void repeat(List<Delivery> deliveries) {
            throw new IllegalStateException("No delivery depends on an earlier one");
        }

        @Override
        public boolean repeatsUncounted() {
            return false;
        }
    };

    /** Returns false if a transaction's first delivery must be released, because earlier messages have returned to the endpoint. */
    boolean admitsNext();

    /** Waits for the work that must be stored before the current delivery, and returns whether it is. */
    boolean awaitPredecessors();

    /** Returns deliveries uncounted, because an earlier commit has failed. */
    void repeat(List<Delivery> deliveries);

    /** Whether deliveries can come again without a counted attempt. */
    boolean repeatsUncounted();
}
