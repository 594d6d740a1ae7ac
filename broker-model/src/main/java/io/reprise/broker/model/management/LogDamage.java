package io.reprise.broker.model.management;

import java.util.List;
import java.util.Map;

/**
 * The data that repairing a VPN's storage log would lose. That log has one entry (database row) per commit.
 *
 * @param entries the damaged entries that recovery needs
 * @param removedMsgs the number of unreadable messages to be removed from each endpoint, according to the last checkpoint
 * @param failedReplays the endpoints whose running replay fails
 * @param indexDamage a description of each damaged part of the log's index, which is rebuilt without loss
 */
public record LogDamage(
        List<Entry> entries, Map<String, Integer> removedMsgs, List<String> failedReplays, List<String> indexDamage) {
    /** The log needs no repair. */
    public static final LogDamage NONE = new LogDamage(List.of(), Map.of(), List.of());

    /** Creates the result for a log whose index is intact. */
    public LogDamage(List<Entry> entries, Map<String, Integer> removedMsgs, List<String> failedReplays) {
        this(entries, removedMsgs, failedReplays, List.of());
    }

    /** A damaged entry, written at {@code timeMillis}. Both message ids are 0 if it held no messages. */
    public record Entry(long commitNo, long firstMsgId, long lastMsgId, long timeMillis) {}

    /** Returns the number of messages that the damaged entries held, including those already consumed. */
    public long lostMsgs() {
        return entries.stream()
                .filter(entry -> entry.firstMsgId() != 0)
                .mapToLong(entry -> entry.lastMsgId() - entry.firstMsgId() + 1)
                .sum();
    }
}
