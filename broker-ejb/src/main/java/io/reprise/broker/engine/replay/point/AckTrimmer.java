package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.store.AckBlock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the oldest blocks of the record of acknowledgements once their messages have left the replay log, or the record exceeds the
 * log's quota. The newest stored block always stays, because recovery continues after it [LOG.md L38]. Runs on one thread at a time.
 */
public final class AckTrimmer implements BackgroundTask {
    /** This much stays even if its messages are gone, so that a refusal can say how many are missing. */
    private static final long MIN_BYTES = 256 << 10;

    private static final int BLOCKS_PER_DELETE = 100;

    private final VpnCore core;
    private final PointCoverage points;
    private @Nullable AckBlock oldest;
    private long checkedCommitNo;

    /** @param neededCommitNo the first commit that a restore point needs, or that a running replay would read again after a restart */
    private record Limits(long endOffset, long maxBytes, long trimmedThroughMsgId, long neededCommitNo) {
        boolean drops(AckBlock block) {
            long laterBytes = endOffset - block.endOffset();
            boolean isUnused =
                    block.highestMsgId() <= trimmedThroughMsgId && block.last().commitNo() < neededCommitNo;
            return laterBytes > MIN_BYTES && (isUnused || laterBytes > maxBytes);
        }
    }

    public AckTrimmer(VpnCore core, PointCoverage points) {
        this.points = points;
        this.core = core;
    }

    @Override
    public void runOnce() {
        long commitNo = core.summary().lastCommitNo();
        if (commitNo != checkedCommitNo && trim(core.callOnCommitter(this::limits))) {
            checkedCommitNo = commitNo;
        }
    }

    /** Returns false if a checkpoint must first store more blocks. */
    private boolean trim(Limits limits) {
        while (limits.endOffset() > MIN_BYTES && (oldest == null || limits.drops(oldest))) {
            List<AckBlock> page = core.store().acks().oldest(BLOCKS_PER_DELETE + 1);
            if (page.size() < 2) {
                return false;
            }
            int dropped = (int) page.stream()
                    .limit(page.size() - 1L)
                    .takeWhile(limits::drops)
                    .count();
            if (dropped > 0) {
                core.store().acks().deleteBefore(page.get(dropped).startOffset());
                points.recordTrimmed(page.get(dropped).first().commitNo());
            }
            oldest = page.get(dropped);
        }
        return true;
    }

    private Limits limits(VpnState state) {
        long neededCommitNo = points.firstNeededCommitNo();
        if (core.summary().runningReplays() > 0) {
            for (EndpointState endpoint : state.endpoints()) {
                CommitRange consumed = endpoint.replay().scope().consumed();
                if (consumed != null && endpoint.replay().state().holdsBack()) {
                    neededCommitNo = Math.min(neededCommitNo, consumed.first());
                }
            }
        }
        ReplayLogConfig log = core.directory().replayLog();
        return new Limits(
                state.acks().endOffset(),
                log == null ? 0 : log.settings().maxSpoolBytes(),
                state.log().trimmedThroughMsgId(),
                neededCommitNo);
    }
}
