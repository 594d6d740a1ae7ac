package io.reprise.broker.model.replay;

import io.reprise.broker.model.message.ReplicationGroupMsgId;
import java.time.Instant;

/** The start of a replay's range; see docs/replay.md. */
public sealed interface ReplayStart {
    /** Starts with the oldest message in the log. */
    record Beginning() implements ReplayStart {}

    /** Starts with the first message accepted at or after this time, with millisecond precision. */
    record FromTime(Instant time) implements ReplayStart {}

    /** Starts after this message, which must be in the log. */
    record AfterMessage(ReplicationGroupMsgId id) implements ReplayStart {}
}
