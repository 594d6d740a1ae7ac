package io.reprise.broker.engine.log;

import io.reprise.broker.model.management.TransactionView;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.session.SessionChange;
import java.util.List;
import java.util.Map;

/**
 * A state change that a log entry (the database row of one commit) records in addition to its messages. Effects are results with
 * absolute values, never commands [LOG.md L12]. An effect on an endpoint or message that no longer exists is ignored. A
 * {@code generation} is the number of one of the endpoint's backlogs. {@link EntryCodec} defines the stored tags.
 */
public sealed interface Effect {

    /** A server took the VPN over with this entry. {@code epoch} increases with each takeover [LOG.md L7]. */
    record EpochOpened(long epoch) implements Effect {}

    /**
     * Messages were removed from an endpoint's backlog.
     *
     * @param msgIds in ascending order
     * @param sizeBytes their total size in the endpoint's quota
     */
    record Removed(long endpointId, int generation, Removal reason, long[] msgIds, long sizeBytes) implements Effect {}

    /**
     * Sets the number of delivery attempts that a message has had, and clears its {@link Presented} mark.
     *
     * @param delayedUntilMillis the earliest time of redelivery, in epoch milliseconds; 0 means immediately
     */
    record AttemptsCounted(long endpointId, int generation, long msgId, int attempts, long delayedUntilMillis)
            implements Effect {
        public AttemptsCounted(long endpointId, int generation, long msgId, int attempts) {
            this(endpointId, generation, msgId, attempts, 0);
        }
    }

    /**
     * Marks a delivery as in progress, or clears the mark. A marked delivery counts as an attempt if the broker crashes
     * before it is settled [LOG.md L24].
     *
     * @param attempt the attempt number, starting at 1; 0 if the message was returned without reaching the application
     */
    record Presented(long endpointId, int generation, long msgId, int attempt) implements Effect {}

    /**
     * Messages of this priority up to this id may reach an application without a log entry. Those with higher ids
     * certainly have not [LOG.md L24].
     */
    record Horizon(long endpointId, int priority, long msgId) implements Effect {}

    /** All deliveries were settled at shutdown, so no message below a {@link Horizon} has an unrecorded delivery. */
    record Quiesced() implements Effect {}

    /**
     * Marks a message as a suspect, because it was in flight on a remote connection that ended abruptly.
     * {@code strikes} is the total number of lost connections attributed to it.
     */
    record Doubted(long endpointId, int generation, long msgId, int strikes) implements Effect {}

    /** Delays a message until a time in epoch milliseconds; 0 ends the delay. Counts no attempt. */
    record Delayed(long endpointId, int generation, long msgId, long untilMillis) implements Effect {}

    /** A sequence number was accepted for duplicate detection. The id is a {@link PublisherName}. */
    record PublisherAccepted(String publisherId, long sequence) implements Effect {}

    /** The sequences of a publisher are discarded, so each of them would be accepted again. */
    record PublisherForgotten(String publisherId) implements Effect {}

    /**
     * An XA branch was prepared. Its acknowledgements are pending, and its messages are stored in this entry with quota
     * reserved [LOG.md L26].
     */
    record BranchPrepared(BranchId branch, PreparedWork work) implements Effect {}

    /** An XA branch was committed or rolled back, and is removed. Its results are in the same entry. */
    record BranchDecided(BranchId branch, boolean committed) implements Effect {}

    /** An administrator made the preceding decision. The heuristic outcome is kept until {@link BranchForgotten}. */
    record BranchResolved(TransactionView outcome) implements Effect {}

    /** The heuristic outcome of an XA branch is discarded. */
    record BranchForgotten(BranchId branch) implements Effect {}
    /** A record of a client session was set or removed. */
    record SessionChanged(SessionChange change) implements Effect {}

    /** A log repair corrected the byte count of a backlog by this signed amount. */
    record BytesCorrected(long endpointId, int generation, long addedBytes) implements Effect {}

    record EndpointCreated(long endpointId) implements Effect {}

    /** An endpoint was deleted, with all its messages. */
    record EndpointDeleted(long endpointId) implements Effect {}

    /**
     * The replay log was trimmed up to an id [LOG.md L17]. The totals are cumulative and include this trim, so the
     * remainder of a partly trimmed entry is known without reading its metadata.
     *
     * @param throughMsgId the new low-water mark
     * @param trimmedCount the running total of trimmed messages
     * @param trimmedBytes the running total of their bytes
     * @param throughMillis when the newest trimmed message was stored; 0 if that is not recorded
     */
    record Trimmed(long throughMsgId, long trimmedCount, long trimmedBytes, long throughMillis) implements Effect {
        public Trimmed(long throughMsgId, long trimmedCount, long trimmedBytes) {
            this(throughMsgId, trimmedCount, trimmedBytes, 0);
        }
    }

    /**
     * A replay started on an endpoint [LOG.md L21-L23]. The existing backlog is set aside (kept, but not delivered), and new
     * messages are postponed until the replay reaches the end of its range. Any previous replay has already ended.
     *
     * @param generation the new backlog generation for the replayed copies
     * @param postponed the backlog generation for the postponed messages
     * @param postponedFromMsgId the first id that is postponed
     * @param emptied the generations of the endpoint's empty backlogs, which are dropped
     * @param replayId the id of a client's request, which cannot be used again; empty for an administrator's request
     * @param fromMsgId the start of the range, exclusive
     * @param throughMsgId the end of the range, inclusive
     * @param ratePerSecond the maximum number of copies added per second; 0 means unlimited
     * @param filters the endpoint's subscriptions at the start
     */
    record ReplayStarted(
            long endpointId,
            int generation,
            int postponed,
            long postponedFromMsgId,
            List<Integer> emptied,
            String replayId,
            long fromMsgId,
            long throughMsgId,
            int ratePerSecond,
            List<String> filters,
            long timeMillis,
            ReplayScope scope)
            implements Effect {}

    /**
     * A replay scanned the log up to {@code cursorMsgId}, and added copies to its endpoint [LOG.md L23].
     *
     * @param msgIds in ascending order
     * @param lanes the {@link Lanes lane} of each copy
     * @param expirationMillis the expiration time of each copy, in epoch milliseconds; 0 means never
     * @param sizeBytes their total size in the endpoint's quota
     */
    record ReplayFed(
            long endpointId,
            int generation,
            long cursorMsgId,
            long[] msgIds,
            int[] lanes,
            long[] expirationMillis,
            long sizeBytes,
            long timeMillis)
            implements Effect {}

    /** A replay passed this many unreadable or erased messages between the two ids. */
    record ReplaySkipped(long endpointId, int generation, long firstMsgId, long lastMsgId, long messages)
            implements Effect {}

    /**
     * Counts a replay's copies that this entry removes without an acknowledgement.
     *
     * @param deadLettered those that move to a dead message queue
     * @param discarded the others
     */
    record ReplayUnconsumed(long endpointId, int generation, long deadLettered, long discarded) implements Effect {}

    /** A replay deleted this many of the messages that waited when it started. Other effects remove them. */
    record ReplayDiscarded(long endpointId, int generation, long messages) implements Effect {}

    /**
     * A replay reached the end of its range. The postponed messages, and the set-aside ones if it keeps them, become the
     * endpoint's backlog beside the remaining copies [LOG.md L21].
     */
    record ReplayJoined(long endpointId, int generation) implements Effect {}

    /**
     * A replay completed, failed or was cancelled. Unless it completed, its copies are dropped, and the set-aside and
     * postponed messages become the backlog.
     *
     * @param failure {@code NONE} if it completed
     */
    record ReplayEnded(long endpointId, int generation, ReplayFailure failure, long timeMillis) implements Effect {}

    /** Marks an entry for the message history, and adds what its other parts do not record. Changes no state [LOG.md L33]. */
    record HistoryNotes(List<HistoryNote> notes) implements Effect {}

    /**
     * Adds this entry's {@link Removal#ACKNOWLEDGED} removals to the record of acknowledgements [LOG.md L38].
     *
     * @param beginMillis in the record's first entry, the time of the last entry before it; otherwise 0
     * @param rootMsgIds the published id of each of those messages that has a new id, by that new id
     */
    record AcksRecorded(long beginMillis, Map<Long, Long> rootMsgIds) implements Effect {}

    /** Takes the place of {@link AcksRecorded}, and lists the acknowledgements with their order [LOG.md L44]. */
    record Consumed(long beginMillis, List<Consumption> acknowledgements) implements Effect {}

    /** Sets a replay's {@link Redo#fedOrder}. */
    record RedoAdvanced(long endpointId, int generation, long fedOrder) implements Effect {}

    /** A change to the VPN's message keys [LOG.md L31]. */
    sealed interface KeyChange extends Effect {}

    /** A message is delivered in order with the others of its {@linkplain MessageKeys#group group} on its endpoint. */
    record Grouped(long endpointId, int generation, long msgId, long group) implements KeyChange {}

    /**
     * A later message with the same last-value or schedule key removes this one.
     *
     * @param untilMillis the delivery time at which a schedule key ends; 0 for a last-value key
     * @param logged whether its removal must be recorded as {@link Withdrawn}
     * @param rootMsgId the id under which it was published, which is lower than its own if it was retried or copied
     */
    record Replaceable(AckRef ref, KeyDigest key, long untilMillis, boolean logged, long rootMsgId)
            implements KeyChange {}

    /** A message in the replay log was replaced or cancelled before its delivery time, so replays skip it. */
    record Withdrawn(long msgId) implements KeyChange {}

    /** The duplicate ids of the messages up to this one are discarded, so each of them would be accepted again. */
    record DuplicateIdsForgotten(long throughMsgId) implements KeyChange {}

    /**
     * Messages are being erased, so their duplicate ids and schedule keys are discarded [LOG.md L41].
     *
     * @param msgIds in ascending order
     * @param loggedMsgIds those of them that are in the replay log, from which they can no longer be replayed or copied
     */
    record Erased(long[] msgIds, long[] loggedMsgIds) implements KeyChange {}

    /** The reason for removing messages from a backlog. The ordinals are stored, so do not reorder the constants. */
    enum Removal {
        /** A consumer acknowledged it. */
        ACKNOWLEDGED,
        /** Its time to live ended. */
        EXPIRED,
        /** A newer message replaced it as a last value, or replaced or cancelled it by its schedule key. */
        REPLACED,
        /** An administrator deleted it. */
        PURGED,
        /** It reached the delivery limit. */
        REDELIVERY_LIMIT,
        /** It was the oldest message on a full endpoint. */
        OVERFLOW,
        /** An administrator retried it from a dead message queue to its source endpoint. */
        RETRIED,
        /** Its consumer rejected it. */
        REJECTED
    }

    /**
     * The work that a prepared XA branch performs on commit.
     *
     * @param acknowledgements the deliveries to acknowledge
     * @param messages the messages to publish, with the endpoints that accepted them. Real ids are assigned at commit,
     *     so these are numbered from 0
     * @param publishers the publisher sequences to mark as accepted
     * @param batch whether it acknowledges a batch, whose rollback does not count as a delivery attempt
     * @param consumed what its commit adds to the record of acknowledgements
     */
    record PreparedWork(
            List<AckRef> acknowledgements,
            List<MessageSlot> messages,
            List<PublisherAccepted> publishers,
            boolean batch,
            List<Consumption> consumed) {

        public PreparedWork(
                List<AckRef> acknowledgements,
                List<MessageSlot> messages,
                List<PublisherAccepted> publishers,
                boolean batch) {
            this(acknowledgements, messages, publishers, batch, List.of());
        }

        public PreparedWork(
                List<AckRef> acknowledgements, List<MessageSlot> messages, List<PublisherAccepted> publishers) {
            this(acknowledgements, messages, publishers, false);
        }
    }
}
