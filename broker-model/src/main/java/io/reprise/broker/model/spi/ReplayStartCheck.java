package io.reprise.broker.model.spi;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogView;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import java.time.Instant;
import java.util.Optional;

/**
 * What a replay's start needs of the log. The engine applies it to every replay. The adapter also applies it before it creates an endpoint for
 * a replay, so that a refusal leaves nothing behind.
 *
 * @param description names the replay in errors
 */
public record ReplayStartCheck(String description, ReplayLogView log) {

    /** Throws {@code REPLAY_DISABLED} unless the VPN has a log that may be replayed. */
    public static ReplayStartCheck of(String description, Optional<ReplayLogView> found) {
        ReplayStartCheck check = new ReplayStartCheck(
                description,
                found.orElseThrow(() ->
                        new BrokerException(ErrorCode.REPLAY_DISABLED, description + ": the VPN has no replay log")));
        if (!check.log.settings().egressEnabled()) {
            throw new BrokerException(
                    ErrorCode.REPLAY_DISABLED,
                    description + ": " + check.logLabel() + " has egressEnabled=false; allowed: true");
        }
        return check;
    }

    /** Throws {@code REPLAY_START_TIME_NOT_AVAILABLE} for a time in the future, or before the log's creation unless a gap is allowed. */
    public void requireTime(Instant time, Instant now, boolean allowsGap) {
        boolean isEarly = !allowsGap && time.toEpochMilli() < log.createdMillis();
        if (isEarly || time.toEpochMilli() > now.toEpochMilli()) {
            throw BrokerException.refused(
                    ErrorCode.REPLAY_START_TIME_NOT_AVAILABLE,
                    description + " from a time",
                    time,
                    "from " + Instant.ofEpochMilli(log.createdMillis()) + ", when " + logLabel()
                            + " was created, to now" + (isEarly ? ", or " + GapRefusal.WAY_ON : ""));
        }
    }

    /** Throws {@code INVALID_PARAMETER} for an id of another VPN. */
    public static long requireOwnId(String description, ReplicationGroupMsgId id, long originBits) {
        if (id.origin() != originBits) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "message id of a " + description,
                    id.format(),
                    "one of this VPN's ids");
        }
        return id.msgId();
    }

    /** Throws {@code REPLAY_START_MESSAGE_UNAVAILABLE} unless the message is logged. */
    public void requireMessage(ReplicationGroupMsgId id, boolean isLogged) {
        if (!isLogged) {
            throw BrokerException.refused(
                    ErrorCode.REPLAY_START_MESSAGE_UNAVAILABLE,
                    description + " after a message",
                    id.format(),
                    "a message that " + logLabel() + " holds");
        }
    }

    private String logLabel() {
        return "replay log '" + log.name() + "'";
    }
}
