package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.WorkUnit;
import java.util.List;

/**
 * How a bean gets its next message before a session's last one is on disk [ADR 57]. With the default methods, the session waits for each
 * commit. Called by the session's thread.
 */
interface RunAhead {
    RunAhead NONE = new RunAhead() {};

    /**
     * Whether the bean may get another message before this one's commit has ended. A repeated or suspect delivery can be a last attempt, which
     * the next message must not be able to use up by crashing the server. A replayed one can be part of a redo, which is serial.
     */
    static boolean mayPass(Delivery delivery) {
        return delivery.deliveryCount() == 1 && !delivery.doubted() && delivery.replay() == 0;
    }

    /** Returns false if a transaction's first delivery must be released, because earlier messages have returned to the endpoint. */
    default boolean admitsNext() {
        return true;
    }

    /** Offers the work of a finished delivery. Returns true if this takes its commit over, and false if the caller must commit it. */
    default boolean tryCommit(WorkUnit work) {
        return false;
    }

    /** Waits for the work that must be stored before the current delivery. If it returns false, pass the delivery to {@link #repeat}. */
    default boolean awaitPredecessors() {
        return true;
    }

    /** Called before a delivery is failed. Waits for the session's unconfirmed work, so that the engine learns of those successes first. */
    default void beforeFailure() {}

    /** Returns deliveries uncounted, because an earlier commit has failed. */
    default void repeat(List<Delivery> deliveries) {
        throw new IllegalStateException("No delivery depends on an earlier one");
    }

    /** Whether deliveries can come again without a counted attempt. */
    default boolean repeatsUncounted() {
        return false;
    }

    default void transactionEnded() {}

    /** Whether {@link #close} may have to wait for a commit. Any thread. */
    default boolean hasUnconfirmed() {
        return false;
    }

    default void close() {}
}
