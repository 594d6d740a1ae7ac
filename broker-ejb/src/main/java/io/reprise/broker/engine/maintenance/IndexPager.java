package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.state.index.IndexPaging;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Pages out the blocks of the entry index that little besides the replay log needs, and reads ahead of trimming [LOG.md L54]. One run at a time. */
public final class IndexPager implements BackgroundTask {
    /** Bounds a run. It exceeds what the {@link Reclaimer} pages in during one. */
    private static final int MAX_GROUPS_PER_RUN = 128;

    private final VpnCore core;
    private final AtomicLong durableTailFrom;
    private final int blocksPerSegment;
    private long nextCommitNo;

    public IndexPager(VpnCore core, AtomicLong durableTailFrom, int blocksPerSegment) {
        this.core = core;
        this.durableTailFrom = durableTailFrom;
        this.blocksPerSegment = blocksPerSegment;
    }

    @Override
    public void runOnce() {
        if (core.summary().replayLog().messages() > 0) {
            pageOut(core.firstRetainedCommitNo(durableTailFrom.get()));
            core.paging().readAhead();
        }
    }

    private void pageOut(long tailFrom) {
        for (int groups = 0; groups < MAX_GROUPS_PER_RUN; groups++) {
            Optional<IndexPaging.Group> next = core.paging().nextGroup(nextCommitNo, tailFrom, blocksPerSegment);
            if (next.isEmpty()) {
                nextCommitNo = 0;
                return;
            }
            if (next.get().isPageable()) {
                core.callOnCommitter(state -> state.paging().pageOut(next.get()));
            }
            nextCommitNo = next.get().endCommitNo();
        }
    }
}
