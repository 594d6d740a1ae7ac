package io.reprise.broker.engine.live;

import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.HistoryChanges;
import io.reprise.broker.model.message.Message;

/** What the live side hears of the log. */
public interface LiveFeed {
    /** Nobody hears. */
    LiveFeed NONE = new LiveFeed() {
        @Override
        public void recovered(MessageSlot slot, boolean snapshot, boolean kept) {}

        @Override
        public void recoveredThrough(long lastMsgId) {}

        @Override
        public void committed(EntryHead head, byte[] body) {}

        @Override
        public long keptFromMsgId() {
            return Long.MAX_VALUE;
        }
    };

    /**
     * A message that was there before: before anyone is served, in the order of ids, on one thread.
     *
     * @param snapshot whether it is its subject's snapshot
     * @param kept whether it is young enough for the history, if it has a place on its subject. The last message of
     *     that subject is then told too, but others may be missing
     */
    void recovered(MessageSlot slot, boolean snapshot, boolean kept);

    /** Called before {@link #recovered}, with the newest message that the log no longer has. */
    default void recovering(long missingThroughMsgId) {}

    /** All that was there before has been told; called once, also if there was nothing. What is committed from here on has higher ids. */
    void recoveredThrough(long lastMsgId);

    /**
     * An entry is on disk: its messages go to live subscribers, in its order. On the committer's thread: only hands over, and never
     * waits.
     *
     * @param body where its messages' content is, but for what was uploaded
     */
    void committed(EntryHead head, byte[] body);

    /** A guaranteed message was sent again and dropped: plain live subscribers get it once more [spec 1.5]. On the committer's thread. */
    default void retransmitted(Message message) {}

    /**
     * The oldest message that subscribers may have to read from the log although the history does not hold it. Its entry and all
     * later ones are kept whole. {@link Long#MAX_VALUE} if there is none. Any thread.
     */
    long keptFromMsgId();

    /** Returns how the history changed since the last call, including all entries committed so far. Not on the committer's thread. */
    default HistoryChanges takeHistoryChanges() {
        return new HistoryChanges();
    }
}
