package io.reprise.broker.model.live;

import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An at-most-once topic subscription without a queue, whose filters can change without a gap. When its buffer is full, it drops its oldest
 * messages. It still delivers those that are in the history or are snapshots when their turn comes, in order and as updates.
 * One thread at a time uses it, and reads may block for the database.
 */
public interface LiveTap extends AutoCloseable {
    /**
     * Replaces the filters and selects snapshots (retained messages), both at one point in the order of messages.
     *
     * @param all filters whose direct and guaranteed messages are wanted
     * @param directOnly filters whose guaranteed messages the caller gets from an endpoint
     * @param snapshots filters whose snapshots are wanted
     * @throws io.reprise.broker.model.error.BrokerException {@code ACCESS_DENIED} or {@code VPN_DOWN}; nothing has
     *     changed
     */
    Snapshots change(List<TopicFilter> all, List<TopicFilter> directOnly, List<TopicFilter> snapshots);

    /**
     * Returns the next message, or null. Messages that followed a change are held back until its retained messages have been read.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code ACCESS_DENIED} or {@code VPN_DOWN} if the broker has
     *     ended the subscription
     */
    LiveEvent.@Nullable Received poll();

    @Override
    void close();

    /** The retained messages at the time of a change, in the order of their topics. */
    interface Snapshots {
        /** Guaranteed messages up to this id preceded the change. */
        long throughMsgId();

        boolean isFinished();

        /** Reads the next retained message, or returns null after the last. Expired and deleted ones are skipped. */
        @Nullable
        LiveMessage next();

        /** Skips the remaining snapshots. */
        void discard();
    }
}
