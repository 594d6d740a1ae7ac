package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the bodies of prepared XA branches until their second phase, which then needs no read. A branch that is missing
 * here is read from the log. Thread-safe.
 */
final class RecentBranches {
    private static final long MAX_BYTES = 16 << 20;

    private final Map<BranchId, BranchCompletion> commits = new ConcurrentHashMap<>();
    private final MemoryAccount memory;

    RecentBranches(VpnCore core) {
        memory = core.openCache(reason -> commits.keySet().forEach(this::remove));
    }

    /** Called once the branch is on disk. */
    synchronized void add(BranchId branch, List<BranchBody> bodies) {
        BranchCompletion commit = new BranchCompletion(branch, true, bodies, null);
        if (memory.heldBytes() + commit.entryBytes() <= MAX_BYTES) {
            commits.put(branch, commit);
            memory.add(commit.entryBytes());
        }
    }

    synchronized void remove(BranchId branch) {
        BranchCompletion commit = commits.remove(branch);
        if (commit != null) {
            memory.release(commit.entryBytes());
        }
    }

    @Nullable
    PreparedBodies find(BranchId branch) {
        BranchCompletion commit = commits.get(branch);
        return commit == null ? null : new PreparedBodies(commit.bodies(), null);
    }
}
