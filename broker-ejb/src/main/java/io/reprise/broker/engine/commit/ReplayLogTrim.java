package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.Trimmed;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.state.index.LogTotals;
import io.reprise.broker.engine.state.index.LoggedIndex.Cut;
import io.reprise.broker.model.management.ReplayLogSettings;
import java.util.List;

/** Builds the log records (effects) that trim the replay log [LOG.md L17]. Used only by the {@link Committer} thread. */
public final class ReplayLogTrim {
    private ReplayLogTrim() {}

    /** Returns the log size above which the oldest messages are trimmed. */
    public static long thresholdBytes(long quotaBytes) {
        return quotaBytes - quotaBytes / 10;
    }

    /** Returns the time before which logged messages are too old, or 0 if the log has no age limit. */
    public static long ageCutoffMillis(ReplayLogSettings settings, long nowMillis) {
        return settings.maxMsgAge().isZero()
                ? 0
                : nowMillis - settings.maxMsgAge().toMillis();
    }

    /** Returns any effects needed to trim the log, with its reserved space, to the threshold of a quota. */
    public static List<Effect> toQuota(VpnState state, long quotaBytes) {
        return effects(state.log(), beyondQuota(state, quotaBytes));
    }

    /** Returns the messages that {@link #toQuota} trims. */
    public static Cut beyondQuota(VpnState state, long quotaBytes) {
        long usedBytes = state.log().sizeBytes() + state.reservedLogBytes();
        long excessBytes = usedBytes - thresholdBytes(quotaBytes);
        return excessBytes <= 0 ? Cut.NOTHING : state.entries().logged().oldest(excessBytes);
    }

    /** Returns the effects that empty the log, for its deletion. */
    public static List<Effect> everything(VpnState state) {
        LogTotals log = state.log();
        return effects(
                log,
                new Cut(
                        state.lastMsgId(),
                        state.entries().logged().newestTimeMillis(),
                        log.messages(),
                        log.sizeBytes()));
    }

    static List<Effect> effects(LogTotals log, Cut cut) {
        return cut.messages() == 0
                ? List.of()
                : List.of(new Trimmed(
                        cut.throughMsgId(),
                        log.trimmedCount() + cut.messages(),
                        log.trimmedBytes() + cut.sizeBytes(),
                        cut.throughMillis()));
    }
}
