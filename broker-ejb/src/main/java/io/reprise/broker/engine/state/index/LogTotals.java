package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.log.Effect.Trimmed;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;

/**
 * Running totals of the messages added to and trimmed from the replay log. Its current size is the difference [LOG.md L11, L17].
 * The totals never decrease, so applying a commit again changes nothing. Used only by the committer thread.
 */
public final class LogTotals {
    private long loggedCount;
    private long loggedBytes;
    private long trimmedThroughMsgId;
    private long trimmedThroughMillis;
    private long trimmedCount;
    private long trimmedBytes;
    private long newestMsgId;

    public void apply(EntryHead head) {
        loggedCount = Math.max(loggedCount, head.loggedCount());
        loggedBytes = Math.max(loggedBytes, head.loggedBytes());
        for (int i = head.messages().size() - 1; i >= 0; i--) {
            MessageSlot slot = head.messages().get(i);
            if (slot.logged()) {
                newestMsgId = Math.max(newestMsgId, slot.msgId());
                break;
            }
        }
    }

    /** Applies a trim, and returns whether it advanced the low-water mark. */
    public boolean apply(Trimmed trimmed) {
        boolean advances = trimmed.throughMsgId() > trimmedThroughMsgId;
        trimmedThroughMsgId = Math.max(trimmedThroughMsgId, trimmed.throughMsgId());
        trimmedThroughMillis = Math.max(trimmedThroughMillis, trimmed.throughMillis());
        trimmedCount = Math.max(trimmedCount, trimmed.trimmedCount());
        trimmedBytes = Math.max(trimmedBytes, trimmed.trimmedBytes());
        return advances;
    }

    public void load(long logged, long bytes, Trimmed trimmed, long newest) {
        loggedCount = logged;
        loggedBytes = bytes;
        apply(trimmed);
        newestMsgId = newest;
    }

    public long loggedCount() {
        return loggedCount;
    }

    public long loggedBytes() {
        return loggedBytes;
    }

    /** Returns the low-water mark: all logged messages up to this id have been trimmed. */
    public long trimmedThroughMsgId() {
        return trimmedThroughMsgId;
    }

    /** Returns when the newest trimmed message was stored. It is 0 before the first trim, and if only a release 1.x has trimmed. */
    public long trimmedThroughMillis() {
        return trimmedThroughMillis;
    }

    public long trimmedCount() {
        return trimmedCount;
    }

    public long trimmedBytes() {
        return trimmedBytes;
    }

    public long messages() {
        return loggedCount - trimmedCount;
    }

    /** Returns the replay log's quota usage. */
    public long sizeBytes() {
        return loggedBytes - trimmedBytes;
    }

    /** Returns the id of the last logged message, even if it has been trimmed; 0 if there never was one. */
    public long newestMsgId() {
        return newestMsgId;
    }
}
