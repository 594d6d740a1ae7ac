package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.work.Uninterruptibly;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.Xid;

/** Lists a VPN's branches without waiting for a database that is down. WildFly cannot stop during a recovery scan [LOG.md L25]. */
final class RecoveryScan {
    private static final long CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private RecoveryScan() {}

    /** Also fails if the outage begins while the scan waits for the VPN's commit thread. */
    static List<Xid> list(VpnCore core) {
        core.requireDatabase();
        List<Xid> branches = new ArrayList<>();
        CompletableFuture<CommitOutcome> listed = new CompletableFuture<>();
        core.submitToCommitter(state -> {
                    branches.addAll(state.heuristics().keySet());
                    state.branches().forEach(branch -> branches.add(branch.branch()));
                })
                .whenSettled(Runnable::run, listed::complete);
        while (!Uninterruptibly.awaitDone(listed, CHECK_INTERVAL_NANOS)) {
            core.requireDatabase();
        }
        listed.join().orThrow();
        return branches;
    }
}
