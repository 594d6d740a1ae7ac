package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.commit.ReplayLogQuota.Verdict;
import io.reprise.broker.engine.log.Effect.PublisherAccepted;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.MessageKeys;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.session.SessionChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of routing one message of a work unit. */
public sealed interface RoutingDecision {
    /**
     * The message will be stored.
     *
     * @param placements the message's destinations
     * @param senderExpirationMillis the expiry time set by the publisher; 0 for never
     * @param publisher the publisher sequence number to record; null if there is none
     * @param logged whether the message is added to the replay log
     * @param skips the first subscribers that did not take it, if the VPN keeps a message history
     */
    record Accepted(
            EncodedMessage message,
            List<Placement> placements,
            long senderExpirationMillis,
            @Nullable PublisherAccepted publisher,
            boolean logged,
            MessageKeys keys,
            List<HistoryNote.Skip> skips)
            implements RoutingDecision {

        /** A topic needs no subscriber, but the sender to a queue expects it to keep the message. */
        public boolean isDiscardedByQueue() {
            return placements.isEmpty()
                    && !keys.cancels()
                    && message.message().topic().isQueueTopic();
        }
    }

    /**
     * The message was accepted before. It is acknowledged and dropped.
     *
     * @param isRetransmission whether its publisher sequence identified it, in which case subscribers without a queue
     *     receive it again
     */
    record Duplicate(EncodedMessage message, boolean isRetransmission) implements RoutingDecision {}

    /** The replay log has no space for the message's work unit, which must wait. */
    record ReplayLogFull(Verdict verdict, long unitBytes) implements RoutingDecision {}

    /** MQTT sessions cannot take the work unit's messages. The unit must wait until these records of their end are stored. */
    record SessionsEnd(List<SessionChange> records) implements RoutingDecision {}

    /** The message is rejected, and so is its whole work unit. */
    record Refused(Rejected outcome) implements RoutingDecision {}
}
