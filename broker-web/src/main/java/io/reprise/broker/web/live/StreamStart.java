package io.reprise.broker.web.live;

import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.ReplicationGroupMsgId;

/** Which messages a stream sends first, and the status that follows them unless the broker reports the result of resuming. Immutable. */
record StreamStart(LiveStart start, StartStatus status) {

    /** Starts with the given number of recent messages, or with each topic's last retained message (snapshot) if that is 0. */
    static StreamStart history(long count) {
        LiveStart start = count == 0 ? new LiveStart.Snapshot() : new LiveStart.History((int) count);
        return new StreamStart(start, StartStatus.LIVE);
    }

    /**
     * Resumes after a message id. If its prefix (origin) is not the VPN's, as after a restore from backup, starts with
     * snapshots instead.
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
