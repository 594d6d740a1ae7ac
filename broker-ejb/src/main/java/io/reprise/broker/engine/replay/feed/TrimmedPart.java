package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.state.ReplayLogSummary;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.GapRefusal;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What has been trimmed from the replay log, which decides whether a range is whole [LOG.md L17]. Immutable.
 *
 * @param beforeMillis the log has every message that it recorded from this time on; 0 if it has never been trimmed
 * @param createdMillis when the log was created
 */
public record TrimmedPart(long throughMsgId, long beforeMillis, long createdMillis) {
    public static final TrimmedPart NONE = new TrimmedPart(0, 0, 0);

    /** Includes every trim that an earlier query of the index has seen. The summary follows the index, so it can be a commit behind. */
    public static TrimmedPart read(VpnCore core) {
        ReplayLogSummary log = core.summary().replayLog();
        boolean isCurrent = log.trimmedThroughMsgId() >= core.entries().logged().trimmedThroughMsgId();
        return of(
                isCurrent ? log : core.callOnCommitter(ReplayLogSummary::of),
                core.directory().replayLog());
    }

    public static TrimmedPart of(ReplayLogSummary log, @Nullable ReplayLogConfig config) {
        if (config == null) {
            return NONE;
        }
        // The deletion of an earlier log is recorded as a trim too.
        boolean isOwn = log.trimmedThroughMsgId() > 0 && log.trimmedThroughMillis() >= config.createdMillis();
        return new TrimmedPart(
                log.trimmedThroughMsgId(), isOwn ? log.trimmedThroughMillis() + 1 : 0, config.createdMillis());
    }

    /** Whether messages after a start have been trimmed. */
    public boolean cuts(ReplayStart start) {
        if (start instanceof ReplayStart.AfterMessage after) {
            return after.id().msgId() < throughMsgId;
        }
        return beforeMillis != 0
                && !(start instanceof ReplayStart.FromTime from && from.time().toEpochMilli() >= beforeMillis);
    }

    /** Whether the log begins just after this message. */
    boolean endsWith(long msgId) {
        return beforeMillis != 0 && msgId == throughMsgId;
    }

    /** Throws if messages after the start have been trimmed, unless it accepts that. */
    public void requireWhole(String description, ReplayStart start) {
        if (start.acceptGap() || !cuts(start)) {
            return;
        }
        throw new BrokerException(
                start instanceof ReplayStart.FromTime
                        ? ErrorCode.REPLAY_START_TIME_NOT_AVAILABLE
                        : ErrorCode.REPLAY_START_MESSAGE_UNAVAILABLE,
                description + ": messages after its start have been trimmed, and the replay log reaches back only to "
                        + Instant.ofEpochMilli(reachMillis())
                        + "; allowed: a later start, or " + GapRefusal.WAY_ON);
    }

    /** Adds to a range what it lacks of the requested one. */
    public ReplayRange describe(ReplayRange range, ReplayStart start) {
        boolean isTrimmed = cuts(start);
        boolean isEarly = !isTrimmed
                && start instanceof ReplayStart.FromTime from
                && from.time().toEpochMilli() < createdMillis;
        return new ReplayRange(
                range.fromTimeMillis(),
                range.firstMsgId(),
                range.lastMsgId(),
                range.loggedMsgs(),
                isTrimmed ? reachMillis() : 0,
                isEarly ? createdMillis : 0,
                isEarly || (isTrimmed && !(start instanceof ReplayStart.Beginning)));
    }

    private long reachMillis() {
        return Math.max(beforeMillis, createdMillis);
    }
}
