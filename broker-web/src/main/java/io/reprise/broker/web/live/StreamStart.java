package io.reprise.broker.web.live;

import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.ReplicationGroupMsgId;

/** A stream's initial messages, and the status that follows unless a recovery reports its own. Immutable. */
record StreamStart(LiveStart start, StartStatus status) {

    /** Starts with the given number of recent messages, or with snapshots if that is 0. */
    static StreamStart history(long count) {
        LiveStart start = count == 0 ? new LiveStart.Snapshot() : new LiveStart.History((int) count);
        return new StreamStart(start, StartStatus.LIVE);
    }

    /**
     * Resumes after a message id. An id with another origin, as after a restore from backup, cannot be resumed from, so
     * the stream starts with snapshots.
     */
    static StreamStart after(ReplicationGroupMsgId position, long origin) {
        return position.origin() == origin
                ? new StreamStart(new LiveStart.AfterMessage(position.msgId()), StartStatus.LIVE)
                : new StreamStart(new LiveStart.Snapshot(), StartStatus.DATA_RESYNC);
    }

    static StreamStart after(SubjectPosition position) {
        return new StreamStart(new LiveStart.AfterPosition(position), StartStatus.LIVE);
    }
}
