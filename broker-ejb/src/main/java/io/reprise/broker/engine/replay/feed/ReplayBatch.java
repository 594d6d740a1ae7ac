package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Redo;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.index.LoggedIndex.LoggedEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages that a replay found in one scan of the log.
 *
 * @param generation identifies the replay
 * @param fromMsgId the cursor before the scan
 * @param throughMsgId the last id scanned
 * @param messages in ascending order; at most {@link #MAX_MESSAGES}
 * @param lost the unreadable log entries (commits) in the scanned range
 * @param redone null unless the batch advances a replay in the order of consumption
 */
public record ReplayBatch(
        long endpointId,
        int generation,
        long fromMsgId,
        long throughMsgId,
        List<MessageSlot> messages,
        List<LoggedEntry> lost,
        @Nullable Redone redone) {
    /** The maximum number of copies that one commit adds to an endpoint. */
    public static final int MAX_MESSAGES = 5_000;

    /** The replay's old and new position, and the ids of the unreadable messages in between. */
    public record Redone(long afterOrder, long fedOrder, List<Long> lostMsgIds) {}

    /** Returns the batch without the messages up to an id. */
    ReplayBatch after(long msgId) {
        return msgId <= fromMsgId
                ? this
                : new ReplayBatch(
                        endpointId,
                        generation,
                        msgId,
                        throughMsgId,
                        messages.stream()
                                .filter(message -> message.msgId() > msgId)
                                .toList(),
                        lost.stream().filter(entry -> entry.lastMsgId() > msgId).toList(),
                        redone);
    }

    /** Whether the batch begins where the replay stands. */
    boolean continues(EndpointReplay replay) {
        Redo redo = replay.scope().redo();
        return replay.state().holdsBack()
                && replay.generation() == generation
                && replay.cursorMsgId() == fromMsgId
                && (redone == null || (redo != null && redo.fedOrder() == redone.afterOrder()));
    }
}
