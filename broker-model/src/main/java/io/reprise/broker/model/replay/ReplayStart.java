package io.reprise.broker.model.replay;

import io.reprise.broker.model.message.ReplicationGroupMsgId;
import java.time.Instant;

/** The start of a replay's range; see docs/replay.md. */
public sealed interface ReplayStart {
    /** Whether the range may begin with the oldest message in the log, if messages after this start have been trimmed. */
    boolean acceptGap();

    /** Starts with the oldest message in the log. */
    record Beginning() implements ReplayStart {
        @Override
        public boolean acceptGap() {
            return true;
        }
    }

    /** Starts with the first message accepted at or after this time, with millisecond precision. A time before the log's creation needs {@code acceptGap} too. */
    record FromTime(Instant time, boolean acceptGap) implements ReplayStart {
        public FromTime(Instant time) {
            this(time, false);
        }
    }

    /** Starts after this message, which must have been logged. */
    record AfterMessage(ReplicationGroupMsgId id, boolean acceptGap) implements ReplayStart {
        public AfterMessage(ReplicationGroupMsgId id) {
            this(id, false);
        }
    }
}
