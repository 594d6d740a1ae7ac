package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.state.CheckpointCopier;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;

/** Removes every unneeded byte from chosen log entries, however few they are [LOG.md L16]. Thread-safe; blocks on the database. */
public record Scrubber(VpnCore core, AtomicLong durableTailFrom, Compactor compactor, UploadSweeper uploads) {
    /** Returns whether the entries up to this one may be rewritten. If not, a checkpoint will pass them, even on an idle log. */
    public boolean reach(long commitNo) {
        if (commitNo >= durableTailFrom.get()) {
            core.callOnCommitter(state -> {
                new CheckpointCopier(core.store().vpn(), state).saveThrough(commitNo);
                return true;
            });
        }
        return commitNo < core.firstRetainedCommitNo(durableTailFrom.get());
    }

    /** Rewrites those of the entries that have any unneeded byte. They must be ascending, {@linkplain #reach reached} and at most 256. */
    public void scrub(List<Long> commitNos) {
        scrub(commitNos, msgId -> false);
    }

    /** Also removes the content of erased messages, which no endpoint may hold. */
    public void scrub(List<Long> commitNos, LongPredicate erased) {
        if (commitNos.stream().anyMatch(commitNo -> commitNo >= durableTailFrom.get())) {
            throw new IllegalStateException("Recovery still needs some of the entries " + commitNos);
        }
        compactor.scrub(commitNos, erased);
    }
}
