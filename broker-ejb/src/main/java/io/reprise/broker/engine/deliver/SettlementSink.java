package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.failure.StoredPause;
import io.reprise.broker.engine.deliver.state.PendingDeliveryMark;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.publish.PendingOutcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Submits delivery events to the VPN's commit thread. Thread-safe and non-blocking, so it may be called under a lock. */
public interface SettlementSink {
    /**
     * Counts a failed attempt, and then offers the message again or dead-letters it. The outcome reports one stored
     * message if it was dead-lettered.
     */
    PendingOutcome fail(EngineDelivery delivery);

    /** Withdraws the log's record of a delivery that never reached the application, and then offers it again. */
    void release(EngineDelivery delivery);

    /** Registers a delivery in progress, which the log records unless it is settled quickly [LOG.md L24]. */
    void presented(EngineDelivery delivery);

    /** Stores in one commit the records that deliveries need before they reach the application [LOG.md L24]. */
    PendingOutcome storeMarks(List<PendingDeliveryMark> marks);

    /** Dead-letters messages reserved on {@code source}: each is moved, deleted, or kept without being delivered. */
    PendingOutcome deadLetter(EndpointDispatch source, List<MessageSlot> messages, DeathReason reason);

    /** Deletes a message reserved on {@code source} as rejected. It is not dead-lettered, where its consumer could read it. */
    void discard(EndpointDispatch source, MessageSlot message);

    /** Reports the time from a message's arrival to its first delivery. Not called for replayed copies. */
    void delivered(long millis);

    /** Returns the pause that was last stored for a bean. */
    Optional<StoredPause> storedPause(long endpointId, String bean);

    /** Stores or removes a bean's pause. The commit thread asks for the value, so the order of calls does not matter. */
    void storePause(long endpointId, String bean, Supplier<Optional<StoredPause>> current);
}
