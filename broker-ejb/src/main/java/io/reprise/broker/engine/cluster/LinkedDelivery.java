package io.reprise.broker.engine.cluster;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import org.jspecify.annotations.Nullable;

/** A delivery that arrived from another cluster node over a {@link Link}, and can be settled only over that link. */
public interface LinkedDelivery extends Delivery {
    Link link();

    /** Returns the number that identifies the delivery on its link. */
    long handle();

    /** Implements {@code MessageVpn.fail}. */
    PendingOutcome fail();

    /** Implements {@code MessageVpn.reject}. */
    PendingOutcome reject();

    /** Reports the outcome of the work unit that acknowledged or prepared this delivery, before its sender sees it. Must not block. */
    void acknowledged(CommitOutcome outcome);

    /** The owner's deliveries on one link, implemented by a {@link LinkHandler}. Thread-safe, and never blocks. */
    interface Table {
        /** Returns the engine's delivery; null rejects the work unit with {@code DELIVERY_LOST}. Called in frame order. */
        @Nullable
        Delivery find(long handle);

        /**
         * Reports the outcome of a work unit that acknowledged or prepared the delivery, before the answer is sent.
         *
         * @param mayRollBack whether the unit was only prepared or leased
         */
        void acknowledged(long handle, CommitOutcome outcome, boolean mayRollBack);
    }
}
