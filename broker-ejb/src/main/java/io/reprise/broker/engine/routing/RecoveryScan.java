package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.Xid;

/** Lists a VPN's branches without waiting for a database that is down. WildFly cannot stop during a recovery scan [LOG.md L25]. */
final class RecoveryScan {
    private static final long CHECK_INTERVAL_MILLIS = 100;

    private RecoveryScan() {}

    static void requireDatabase(VpnCore core) {
        String fault = core.store().status().fault();
        if (!fault.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.DATABASE_UNAVAILABLE, "VPN '" + core.store().vpn() + "' has no database: " + fault);
        }
    }

    /** Also fails if the outage begins while the scan waits for the committer. */
    static List<Xid> list(VpnCore core) {
        requireDatabase(core);
        List<Xid> branches = new ArrayList<>();
        CompletableFuture<CommitOutcome> listed = new CompletableFuture<>();
        core.startAtBoundary(state -> {
                    branches.addAll(state.heuristics().keySet());
                    state.branches().forEach(branch -> branches.add(branch.branch()));
                })
                .whenSettled(Runnable::run, listed::complete);
        while (!listed.thenApply(outcome -> true)
                .completeOnTimeout(false, CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)
                .join()) {
            requireDatabase(core);
        }
        listed.join().orThrow();
        return branches;
    }
}
