package io.reprise.broker.engine.cluster.send;

import io.reprise.broker.engine.cluster.link.OwnerRoute;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.CommitOutcome.Unknown;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.VpnSpi;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Sends the XA steps of one VPN. A decision whose outcome is unknown is repeated at the next owner, so that a failover does not leave
 * the branch in doubt until the transaction manager's next recovery scan. Thread-safe.
 */
public final class BranchSteps {
    private static final System.Logger LOG = SafeLogger.of(BranchSteps.class);
    private static final int MAX_ATTEMPTS = 3;

    private final OwnerRoute route;
    private final SendQueue sends;
    private final Executor workers;
    private final Set<BranchId> preparedHere = ConcurrentHashMap.newKeySet();

    public BranchSteps(OwnerRoute route, SendQueue sends, Executor workers) {
        this.route = route;
        this.sends = sends;
        this.workers = workers;
    }

    public PendingOutcome submit(SendRequest request, VpnSpi local) {
        BranchId branch = Objects.requireNonNull(request.branch());
        boolean prepares = request.step() == Step.PREPARE;
        boolean knownPrepared = !prepares && preparedHere.remove(branch);
        PendingSend step = new PendingSend(request, local, List.of());
        sends.submit(request, local).whenSettled(Runnable::run, outcome -> {
            if (prepares && outcome instanceof Stored) {
                preparedHere.add(branch);
            }
            if (!prepares && outcome instanceof Unknown) {
                settleOnWorker(step, outcome, () -> repeat(step, local, outcome, knownPrepared));
            } else {
                step.settle(outcome);
            }
        });
        return step;
    }

    private void settleOnWorker(PendingSend step, CommitOutcome fallback, Supplier<CommitOutcome> blocking) {
        try {
            var unused = CompletableFuture.supplyAsync(blocking, workers)
                    .exceptionally(failure -> {
                        LOG.log(System.Logger.Level.WARNING, "An XA step failed, and its outcome is unknown", failure);
                        return fallback;
                    })
                    .thenAccept(step::settle);
        } catch (RejectedExecutionException stopping) {
            step.settle(fallback);
        }
    }

    private CommitOutcome repeat(PendingSend step, VpnSpi local, CommitOutcome first, boolean knownPrepared) {
        CommitOutcome outcome = first;
        for (int attempt = 1;
                outcome instanceof Unknown && attempt < MAX_ATTEMPTS && route.refusalSince(step.createdNanos) == null;
                attempt++) {
            CommitOutcome repeated = sends.submit(step.request, local).await();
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
