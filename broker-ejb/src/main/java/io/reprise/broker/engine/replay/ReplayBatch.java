package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.LoggedIndex.LoggedEntry;
import java.util.List;

/**
 * The messages that a replay found in one scan of the log.
 *
 * @param generation identifies the replay
 * @param fromMsgId the cursor before the scan
 * @param throughMsgId the last id scanned
 * @param messages in ascending order; at most {@link #MAX_MESSAGES}
 * @param lost the unreadable log entries (commits) in the scanned range
 */
public record ReplayBatch(
        long endpointId,
        int generation,
        long fromMsgId,
        long throughMsgId,
        List<MessageSlot> messages,
        List<LoggedEntry> lost) {
    /** The maximum number of copies that one commit adds to an endpoint. */
    public static final int MAX_MESSAGES = 5_000;
}
