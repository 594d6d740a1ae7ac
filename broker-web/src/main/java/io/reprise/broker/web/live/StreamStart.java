package io.reprise.broker.web.live;

import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.spi.StreamPosition;
import org.jspecify.annotations.Nullable;

/** Which messages a stream sends first, and the status that follows them unless the broker reports the result of resuming. Immutable. */
record StreamStart(
        LiveStart start, StartStatus status, @Nullable StreamPosition position) {

    /** Starts with the given number of recent messages, or with each topic's last retained message (snapshot) if that is 0. */
    static StreamStart history(long count) {
        LiveStart start = count == 0 ? new LiveStart.Snapshot() : new LiveStart.History((int) count);
        return new StreamStart(start, StartStatus.LIVE, null);
    }

    /**
     * Resumes after an event id. If its prefix (origin) is not the VPN's, as after a restore from backup, starts with
     * snapshots instead.
     */
    static StreamStart after(ReplicationGroupMsgId id, long origin) {
        return EventIds.read(id, origin)
                .map(position -> new StreamStart(position.start(), StartStatus.LIVE, position))
                .orElseGet(() -> new StreamStart(new LiveStart.Snapshot(), StartStatus.DATA_RESYNC, null));
    }

    static StreamStart after(SubjectPosition position) {
        return new StreamStart(new LiveStart.AfterPosition(position), StartStatus.LIVE, null);
    }
}
