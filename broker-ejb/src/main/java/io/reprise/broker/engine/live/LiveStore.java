package io.reprise.broker.engine.live;

import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.PendingOutcome;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/** The database writes that the {@link LiveEngine} needs. Thread-safe. */
public interface LiveStore {
    /**
     * Prepares retained direct messages, at most one per subject (topic), to be stored as its snapshot. Blocks on the
     * database if large ones must first be stored in separate rows.
     */
    PreparedSnapshots prepare(List<DirectSnapshot> snapshots);

    /** Snapshots that are ready to be stored. Can be used only once. */
    interface PreparedSnapshots {
        /**
         * Submits the snapshots without blocking. A deletion that is submitted later follows them in the log. A
         * snapshot is skipped if it exceeds the quota, or its subject has since received a newer guaranteed one. Stored snapshots are reported
         * to {@link LiveFeed#committed} as direct messages placed on {@code VpnState.SNAPSHOTS}.
         *
         * @param isCurrent selects the snapshots that should still be stored
         */
        PendingOutcome store(Predicate<DirectSnapshot> isCurrent);
    }

    /**
     * A retained direct message.
     *
     * @param position the position of the subject's newest guaranteed message before it
     * @param afterMsgId the VPN's newest message before it, as reported to {@link LiveFeed#committed}
     * @param receivedMillis in epoch milliseconds
     * @param expirationMillis in epoch milliseconds; 0 if it never expires
     */
    record DirectSnapshot(
            Message message, SubjectPosition position, long afterMsgId, long receivedMillis, long expirationMillis) {}

    /** Removes expired snapshots, unless they have been replaced. The outcome has the number removed. */
    PendingOutcome expireSnapshots(Map<String, Long> msgIdsBySubject);

    /**
     * Publishes stored delayed messages on their subjects, in the given order. Does not block, and may be repeated for
     * the same ids.
     *
     * @param done receives the number of ids, from the start of the list, that no longer wait; 0 after a failure
     */
    void publishDelayed(List<Long> msgIds, IntConsumer done);

    /** Deletes a subject's snapshot. The outcome has the number of stored snapshots removed, which is 0 or 1. */
    PendingOutcome delete(String subject);

    /**
     * Stores a direct message for the matching endpoints and the replay log, if they have room. Blocks only with
     * {@code promotionPolicy=backpressure}. Called by {@link LiveSubjects#publish} after the message has been queued
     * for live subscribers.
     *
     * @param client the publisher's statistics
     */
    void promote(Message direct, ClientCounters client);

    /**
     * Defers a direct message while a guaranteed message on the same subject is waiting to be committed [LOG.md L28].
     *
     * @param onReady delivers the direct message. Called once, on a broker thread, after the guaranteed message was
     *     reported to {@link LiveFeed#committed} or rejected
     * @param onLost called instead if there is no room to wait, or the VPN stops first
     * @return true if the message was deferred or lost; false if the caller must deliver it
     */
    boolean deferBehindGuaranteed(Message direct, Runnable onReady, Runnable onLost);

    /** Returns what counts towards the quota for snapshots. */
    long storedSnapshotBytes();

    /** Returns the number of direct messages stored for at least one endpoint or the replay log. */
    long promotedMsgs();

    /** Returns the number of direct messages that matched an endpoint or the replay log but were not stored. */
    long promotionDiscards();
}
