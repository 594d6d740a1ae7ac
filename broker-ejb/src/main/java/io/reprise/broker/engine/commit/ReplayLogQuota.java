package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.endpoint.LogFilter;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.state.index.LoggedIndex;
import io.reprise.broker.model.topic.TopicName;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the replay log's quota [LOG.md L17]. The commit that adds messages also trims as many of the oldest as
 * necessary, in whole entries (the messages of one commit). Space reserved by prepared XA branches counts as used, so
 * that their commit never has to wait. Used only by the committer thread, except where noted.
 */
public final class ReplayLogQuota {
    private final VpnState state;
    private final EndpointDirectory directory;
    private final LogFilter filter = new LogFilter();
    private final LogHolds holds = new LogHolds();
    private volatile @Nullable Trim lastTrim;

    /** A trim by the quota, with the log's configuration then and the time of the first message that it removed. */
    private record Trim(ReplayLogConfig log, long spooledMillis) {}

    public ReplayLogQuota(VpnState state, EndpointDirectory directory) {
        this.state = state;
        this.directory = directory;
    }

    /** Whether a work unit's messages fit into the replay log. */
    public enum Verdict {
        /** They fit, after the oldest entries are trimmed. */
        FITS,
        /** They may fit after this draft entry is stored, because the draft's own messages can then be trimmed. */
        IN_THE_NEXT_ENTRY,
        /** They do not fit, because the used space cannot be freed now. */
        NOT_NOW,
        /** They exceed the whole quota. */
        NEVER
    }

    /** Returns whether the replay log records messages published to this topic. */
    public boolean accepts(TopicName topic) {
        ReplayLogConfig log = directory.replayLog();
        return log != null && filter.accepts(log, topic);
    }

    /** Checks whether a work unit's logged messages of this total size fit. A size of 0 always fits. */
    public Verdict check(long unitBytes, Draft draft) {
        boolean isFirstInDraft = draft.loggedBytes() == 0 && draft.reservedLogBytes() <= 0;
        Verdict verdict = check(
                unitBytes, state.reservedLogBytes() + draft.loggedBytes() + draft.reservedLogBytes(), isFirstInDraft);
        return verdict == Verdict.NOT_NOW && !isFirstInDraft ? Verdict.IN_THE_NEXT_ENTRY : verdict;
    }

    /** Checks whether a work unit would fit in an entry of its own. */
    Verdict checkInEmptyDraft(long unitBytes) {
        return check(unitBytes, state.reservedLogBytes(), true);
    }

    private Verdict check(long unitBytes, long heldBytes, boolean isFirstInDraft) {
        long quotaBytes = quotaBytes();
        if (unitBytes == 0) {
            return Verdict.FITS;
        } else if (unitBytes > quotaBytes) {
            return Verdict.NEVER;
        }
        long limitBytes = isFirstInDraft ? quotaBytes : ReplayLogTrim.thresholdBytes(quotaBytes);
        return heldBytes + unitBytes <= limitBytes ? Verdict.FITS : Verdict.NOT_NOW;
    }

    /** Returns whether a message of a committing XA branch still fits, because the quota may have been lowered. */
    public boolean fitsReserved(int sizeBytes, Draft draft) {

        return directory.replayLog() != null && draft.loggedBytes() + sizeBytes <= quotaBytes();
    }

    public LogHolds holds() {
        return holds;
    }

    /** Trims the oldest entries if the draft entry would take the log over its threshold, and held ones only for the whole quota. */
    void trimFor(Draft draft) {
        if (draft.loggedBytes() == 0 && draft.reservedLogBytes() <= 0) {
            return;
        }
        long usedBytes = usedBytes(draft);
        long excessBytes = usedBytes - ReplayLogTrim.thresholdBytes(quotaBytes());
        ReplayLogConfig log = directory.replayLog();
        if (log == null || excessBytes <= 0) {
            return;
        }
        LoggedIndex index = state.entries().logged();
        long trimmed = draft.trim(index.oldest(excessBytes, holds.unneededThroughMsgId(state)));
        if (usedBytes > quotaBytes()) {
            trimmed += draft.trim(index.oldest(usedBytes - quotaBytes()));
        }
        if (trimmed > 0) {
            lastTrim = new Trim(log, index.oldestTimeMillis());
        }
    }

    /** Returns whether the present quota has trimmed a message that the log's age limit would still keep. Any thread may call it. */
    public boolean undercutsAgeLimit(long nowMillis) {
        Trim trim = lastTrim;
        ReplayLogConfig log = directory.replayLog();
        return trim != null
                && log != null
                && !log.settings().maxMsgAge().isZero()
                && log.createdMillis() == trim.log().createdMillis()
                && log.settings().maxSpoolBytes() <= trim.log().settings().maxSpoolBytes()
                && trim.spooledMillis() >= ReplayLogTrim.ageCutoffMillis(log.settings(), nowMillis);
    }

    boolean fitsUntrimmed(Draft draft) {
        return usedBytes(draft) <= quotaBytes();
    }

    private long usedBytes(Draft draft) {
        return state.log().sizeBytes() + state.reservedLogBytes() + draft.loggedBytes() + draft.reservedLogBytes();
    }

    /** Checks the invariant that the log never exceeds its quota. Without a replay log, the quota is 0. */
    boolean isWithinQuota() {
        return state.log().sizeBytes() <= quotaBytes();
    }

    private long quotaBytes() {
        ReplayLogConfig log = directory.replayLog();
        return log == null ? 0 : log.settings().maxSpoolBytes();
    }
}
