package io.reprise.broker.engine.cluster.send;

import io.reprise.broker.engine.cluster.link.OwnerRoute;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.CommitOutcome.Unknown;
import io.reprise.broker.model.spi.VpnSpi;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends the XA steps of one VPN. A decision whose outcome is unknown is repeated at the next owner, so that a failover does not leave
 * the branch in doubt until the transaction manager's next recovery scan. Thread-safe.
 */
public final class BranchSteps {
    private static final int MAX_ATTEMPTS = 3;

    private final OwnerRoute route;
    private final SendQueue sends;
    private final Set<BranchId> preparedHere = ConcurrentHashMap.newKeySet();

    public BranchSteps(OwnerRoute route, SendQueue sends) {
        this.route = route;
        this.sends = sends;
    }

    /** Blocks until the step's outcome. */
    public CommitOutcome run(SendRequest request, VpnSpi local) {
        BranchId branch = Objects.requireNonNull(request.branch());
        if (request.step() != Step.PREPARE) {
            return decide(request, local, preparedHere.remove(branch));
        }
        CommitOutcome outcome = sends.submit(request, local).await();
        if (outcome instanceof Stored) {
            preparedHere.add(branch);
        }
        return outcome;
    }

    private CommitOutcome decide(SendRequest request, VpnSpi local, boolean knownPrepared) {
        long startNanos = System.nanoTime();
        CommitOutcome outcome = sends.submit(request, local).await();
        for (int attempt = 1;
                outcome instanceof Unknown && attempt < MAX_ATTEMPTS && route.refusalSince(startNanos) == null;
                attempt++) {
            CommitOutcome repeated = sends.submit(request, local).await();
            if (repeated instanceof Rejected rejected) {
                return switch (rejected.code()) {
                    // XA recovery tries every VPN. A missing branch therefore proves that the first attempt succeeded
                    // only if the branch was prepared in this VPN.
                    case XA_UNKNOWN_BRANCH -> knownPrepared ? new Stored(0, 0) : rejected;
                    case XA_HEURISTIC_COMMIT, XA_HEURISTIC_ROLLBACK -> rejected;
                    default -> outcome;
                };
            }
            outcome = repeated;
        }
        return outcome;
    }
}
