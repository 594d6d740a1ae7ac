package io.reprise.broker.model.replay;

import io.reprise.broker.model.message.ReplicationGroupMsgId;
import java.time.Instant;

/** The end of a replay's range. It is never later than the newest message in the log when the replay starts. */
public sealed interface ReplayEnd {
    /** Ends with the newest message in the log when the replay starts. */
    record WholeLog() implements ReplayEnd {}

    /** Ends with the last message accepted at or before this time, with millisecond precision. */
    record AtTime(Instant time) implements ReplayEnd {}

    /** Ends with this message. The id must belong to this VPN, but the message need not be in the log any more. */
    record AtMessage(ReplicationGroupMsgId id) implements ReplayEnd {}
}
