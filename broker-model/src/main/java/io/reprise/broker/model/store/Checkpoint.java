package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Table;

/** The commit from which a restart reads the {@link LogEntry} rows, and the VPN's totals at the checkpoint [LOG.md L15]. */
@Entity
@Table(name = "checkpoint")
public class Checkpoint extends CheckpointRow {
    /** The {@link #historyFloor} of a checkpoint that was written without one. */
    public static final long NO_HISTORY_FLOOR = -1;

    private long tailFrom;

    private long lastMsgId;

    private long lastTime;

    private long nextEndpointId;

    private long loggedCount;

    private long loggedBytes;

    private long trimmedThroughMsgId;

    private long trimmedThroughTime;

    private long trimmedCount;

    private long trimmedBytes;

    private long newestLoggedMsgId;

    private long historyFloor = NO_HISTORY_FLOOR;

    /** For the persistence provider. */
    public Checkpoint() {}

    public Checkpoint(
            String vpn,
            long tailFrom,
            long asOf,
            long lastMsgId,
            long lastTime,
            long nextEndpointId,
            long loggedCount,
            long loggedBytes,
            long trimmedThroughMsgId,
            long trimmedThroughTime,
            long trimmedCount,
            long trimmedBytes,
            long newestLoggedMsgId) {
        super(vpn, asOf);
        this.tailFrom = tailFrom;
        this.lastMsgId = lastMsgId;
        this.lastTime = lastTime;
        this.nextEndpointId = nextEndpointId;
        this.loggedCount = loggedCount;
        this.loggedBytes = loggedBytes;
        this.trimmedThroughMsgId = trimmedThroughMsgId;
        this.trimmedThroughTime = trimmedThroughTime;
        this.trimmedCount = trimmedCount;
        this.trimmedBytes = trimmedBytes;
        this.newestLoggedMsgId = newestLoggedMsgId;
    }

    /** Returns the oldest commit that the checkpoint does not fully reflect. Only earlier log entries may be deleted. */
    public long tailFrom() {
        return tailFrom;
    }

    /** Returns the last message id assigned; 0 if none. */
    public long lastMsgId() {
        return lastMsgId;
    }

    /** Returns when the last message was accepted, in Unix milliseconds. */
    public long lastTime() {
        return lastTime;
    }

    /** Returns the id for the next endpoint to be created. */
    public long nextEndpointId() {
        return nextEndpointId;
    }

    /** Returns the number of messages ever added to the replay log. */
    public long loggedCount() {
        return loggedCount;
    }

    /** Returns the number of bytes ever added to the replay log. */
    public long loggedBytes() {
        return loggedBytes;
    }

    /** Returns the replay log's low-water mark. Messages up to and including this id have been trimmed. */
    public long trimmedThroughMsgId() {
        return trimmedThroughMsgId;
    }

    /** Returns when the newest trimmed message was stored, in epoch milliseconds; 0 if that is not recorded. */
    public long trimmedThroughTime() {
        return trimmedThroughTime;
    }

    /** Returns the number of messages ever trimmed from the replay log. */
    public long trimmedCount() {
        return trimmedCount;
    }

    /** Returns the number of bytes ever trimmed from the replay log. */
    public long trimmedBytes() {
        return trimmedBytes;
    }

    /** Returns the id of the last message added to the replay log; 0 if none. */
    public long newestLoggedMsgId() {
        return newestLoggedMsgId;
    }

    /** Bounds the history of live subscribers: if a topic's newest message has a higher id, it has not been deleted [LOG.md L28]. */
    public long historyFloor() {
        return historyFloor;
    }

    public void historyFloor(long msgId) {
        historyFloor = msgId;
    }
}
