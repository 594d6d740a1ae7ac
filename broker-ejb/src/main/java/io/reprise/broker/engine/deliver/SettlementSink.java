package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.publish.PendingOutcome;
import java.util.List;

/** Submits delivery events to the committer. Thread-safe and non-blocking, so it may be called under a lock. */
public interface SettlementSink {
    /**
     * Counts a failed attempt, and then offers the message again or dead-letters it. The outcome reports one stored
     * message if it was dead-lettered.
     */
    PendingOutcome fail(EngineDelivery delivery);

    /** Withdraws the log mark of a delivery that was never presented, and then offers the message again. */
    void release(EngineDelivery delivery);

    /** Registers a presented delivery, which is marked in the log unless it is settled quickly [LOG.md L24]. */
    void presented(EngineDelivery delivery);

    /** Stores a delivery mark before a message is presented [LOG.md L24]. */
    PendingOutcome storeMark(PendingDeliveryMark mark);

    /** Dead-letters messages reserved on {@code source}: moves each to a dead message queue, deletes or holds it. */
    PendingOutcome deadLetter(EndpointDispatch source, List<MessageSlot> messages, DeathReason reason);

    /** Reports the time from a message's arrival to its first presentation. Not called for replayed copies. */
    void delivered(long millis);
}
