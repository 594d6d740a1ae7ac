package io.reprise.broker.engine.live;

import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.HistoryChanges;
import io.reprise.broker.model.message.Message;
import java.util.List;

/** Receives the recovered and newly committed messages for live subscribers (topic subscribers without a queue). */
public interface LiveFeed {
    LiveFeed NONE = new LiveFeed() {
        @Override
        public void recovered(MessageSlot slot, boolean snapshot, boolean inHistory) {}

        @Override
        public void recoveredThrough(long lastMsgId) {}

        @Override
        public void committed(EntryHead head, byte[] body) {}

        @Override
        public long retainFromMsgId() {
            return Long.MAX_VALUE;
        }
    };

    /**
     * Reports a stored message during recovery. Called by one thread, in id order, before any client is served.
     *
     * @param snapshot whether it is its topic's retained message
     * @param inHistory whether it is recent enough for the {@link History}, provided that it has a sequence number on
     *     its topic. If so, the topic's last message is reported too, but others may be missing
     */
    void recovered(MessageSlot slot, boolean snapshot, boolean inHistory);

    /** Called before {@link #recovered}, with the newest message that the log no longer has. */
    default void recovering(long missingThroughMsgId) {}

    /** Reports the end of recovery, once, even without messages. Later commits have higher ids. */
    void recoveredThrough(long lastMsgId);

    /**
     * Reports a stored log entry (commit), whose messages go to live subscribers in order. Called on the committer
     * thread, so it only enqueues and never blocks.
     *
     * @param body the content of the entry's messages, except for large ones that are stored separately
     */
    void committed(EntryHead head, byte[] body);

    /**
     * Reports a guaranteed message that was dropped as a duplicate. Live subscribers that requested no retained, recent
     * or missed messages receive it again. Called on the committer thread.
     */
    default void retransmitted(Message message) {}

    /**
     * Returns the oldest message that subscribers may have to read from the log although the history does not hold it,
     * or {@link Long#MAX_VALUE} if there is none. Its entry and all later ones must be kept intact. Safe to call from
     * any thread.
     */
    long retainFromMsgId();

    /** Evicts the recent messages of these topics. Must not be called on the committer thread. */
    default void evictHistory(List<String> topics) {}

    /**
     * Returns how the history changed since the last call, including all entries committed so far. Must not be called
     * on the committer thread.
     */
    default HistoryChanges takeHistoryChanges() {
        return new HistoryChanges();
    }
}
