package io.reprise.broker.model.live;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.util.Optional;

/**
 * A VPN's live subscriptions, which have no endpoint, and its direct messages. A <em>subject</em> is a topic, and its
 * <em>snapshot</em> is its last retained message; see docs/snapshots.md. Thread-safe.
 */
public interface LiveSubjects {
    /**
     * Opens a subscription. It delivers the initial messages that {@link LiveRequest#start} selects, then all later
     * messages, without gaps or duplicates. Returns immediately; the first events arrive asynchronously.
     *
     * @param ready called on a broker thread when an event becomes available after there was none, when the idle position
     *     advances, or when the subscription ends; it must not block or throw
     * @throws io.reprise.broker.model.error.BrokerException {@code INVALID_PARAMETER} if {@link
     *     LiveStart.AfterPosition} is combined with several subjects or a wildcard, or {@code VPN_DOWN}; nothing has
     *     changed
     */
    LiveSubscription subscribe(LiveRequest request, Runnable ready);

    /**
     * Opens a subscription to the snapshots and their removal. {@code ready} is called as for {@link #subscribe}.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code ACCESS_DENIED} or {@code VPN_DOWN}; nothing has changed
     */
    MirrorSubscription mirror(MirrorRequest request, Runnable ready);

    /** Opens an at-most-once subscription without filters. {@code ready} is called as for {@link #subscribe}. */
    LiveTap openTap(String clientName, Runnable ready);

    /**
     * Publishes a direct message to live subscribers. A retained message becomes its subject's snapshot. The message is
     * also stored for (promoted to) the matching endpoints and the replay log, if they have room. The call does not
     * wait for storage and gives no acknowledgement. With {@code promotionPolicy=backpressure} it waits up to
     * {@code publishTimeout} for promotion capacity.
     *
     * @throws io.reprise.broker.model.error.BrokerException if the message is too big or not direct, or the VPN is not
     *     served; nothing has been published
     */
    void publish(Message direct);

    /** Returns a subject's newest retained message, unless it has expired. May read from the database. */
    Optional<LiveMessage> snapshot(TopicName subject);

    /**
     * Deletes a subject's snapshot durably, and returns whether it existed.
     *
     * @throws io.reprise.broker.model.error.BrokerException if the deletion could not be stored
     */
    boolean deleteSnapshot(TopicName subject);

    /** Returns the current statistics without blocking. */
    LiveStatistics statistics();
}
