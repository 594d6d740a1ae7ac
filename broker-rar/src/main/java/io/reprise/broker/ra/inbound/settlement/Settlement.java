package io.reprise.broker.ra.inbound.settlement;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.ra.inbound.ahead.RunAhead;
import io.reprise.broker.ra.inbound.outcome.DeliveryAttempt;
import io.reprise.broker.ra.inbound.outcome.DeliveryOutcome;
import java.util.Optional;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/** Settles the deliveries of one session. Used by one thread at a time, for one transaction at a time. */
public interface Settlement {
    /** Returns the resource that the container enlists in a delivery's transaction, or null if none is enlisted. */
    default @Nullable XAResource resource() {
        return null;
    }

    /** Returns empty if deliveries have no transaction. */
    default Optional<CommitWait> commitWait() {
        return Optional.empty();
    }

    default RunAhead runAhead() {
        return RunAhead.NONE;
    }

    /** Called before a delivery is passed to the container. */
    default void begin(Delivery delivery) {}

    /** Adds a delivery to the running transaction. {@link #end} settles it with the first. */
    default void add(Delivery delivery) {
        throw new IllegalStateException("A batch requires a transaction");
    }

    /** Returns how many messages the running transaction has sent. */
    default int sentMessages() {
        return 0;
    }

    /** Ensures that the delivery's transaction cannot commit, whatever the container does. */
    default void voteRollback() {}

    /** Returns why a finished delivery has failed, or null. No attempt is counted before {@link #end}, which may still find it committed. */
    default @Nullable Throwable causeOf(DeliveryAttempt attempt) {
        return attempt.cause();
    }

    /** Acknowledges, fails or releases a finished delivery. Runs on the delivery thread [WILDFLY.md 7]. */
    DeliveryOutcome end(Delivery delivery, DeliveryAttempt attempt);

    /** Sends any batched acknowledgements. Called when no message is waiting. */
    default void idle() {}

    /** Called once, when the session closes. */
    default void close() {
        runAhead().background().close();
    }
}
