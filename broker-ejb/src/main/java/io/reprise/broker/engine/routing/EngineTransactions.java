package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.state.BranchState;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.TransactionState;
import io.reprise.broker.model.management.TransactionView;
import io.reprise.broker.model.management.Transactions;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.management.ServerCommits.Progress;
import io.reprise.broker.model.store.LogEntry;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists and resolves a VPN's prepared XA branches for administrators. Stateless. */
public final class EngineTransactions implements Transactions {
    private final CallScope scope;
    private final EngineVpn vpn;

    public EngineTransactions(CallScope scope) {
        this.scope = scope;
        this.vpn = new EngineVpn(scope, ClientCounters.ANONYMOUS);
    }

    private record Branches(List<BranchState> inDoubt, List<TransactionView> heuristic) {}

    @Override
    public List<TransactionView> list() {
        return find(xid -> true).toList();
    }

    @Override
    public TransactionView get(BranchId xid) {
        return find(xid::equals)
                .findFirst()
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.NOT_FOUND, "VPN '" + vpn.name() + "' has no prepared branch " + xid));
    }

    private Stream<TransactionView> find(Predicate<BranchId> wanted) {
        VpnCore core = scope.core();
        Branches all = core.callOnCommitter(state -> new Branches(
                List.copyOf(state.branches()), List.copyOf(state.heuristics().values())));
        return Stream.concat(
                all.inDoubt().stream()
                        .filter(branch -> wanted.test(branch.branch()))
                        .map(branch -> view(branch, core.store())),
                all.heuristic().stream().filter(outcome -> wanted.test(outcome.xid())));
    }

    private TransactionView view(BranchState branch, VpnStore store) {
        try {
            Optional<LogEntry> entry = store.readHeads(branch.prepareCommitNo(), branch.prepareCommitNo()).stream()
                    .findFirst();
            return new TransactionView(
                    branch.branch(),
                    TransactionState.IN_DOUBT,
                    branch.branch()
                            .transactionNode()
                            .filter(node -> scope.host().isClustered())
                            .or(() -> entry.map(LogEntry::epoch).map(store::nodeOf))
                            .orElse(""),
                    entry.map(LogEntry::lastTime).orElse(0L),
                    branch.work().messages().size(),
                    branch.work().acknowledgements().size());
        } catch (StoreUnavailableException e) {
            throw new BrokerException(
                    ErrorCode.DATABASE_UNAVAILABLE, "Cannot read branch " + branch.branch() + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void commit(BranchId xid) {
        resolve(xid, true);
    }

    @Override
    public void rollback(BranchId xid) {
        resolve(xid, false);
    }

    private void resolve(BranchId xid, boolean commit) {
        TransactionView branch = get(xid);
        if (branch.state() != TransactionState.IN_DOUBT) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "Branch " + xid + " is already " + branch.state().text());
        }
        requireDecidable(xid, commit);
        vpn.complete(xid, commit, branch.resolved(commit)).orThrow();
    }

    /** An administrator must not contradict a transaction manager that is present. */
    private void requireDecidable(BranchId branch, boolean commit) {
        Progress progress = scope.host().transactionManagers().progressOf(branch);
        if (progress == Progress.RUNNING) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "The transaction of branch " + branch
                            + " is still running, and WildFly will decide it. If it waits for a database, end its session there");
        }
        if (progress == Progress.COMMITTED && !commit) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "WildFly has decided to commit the transaction of branch " + branch
                            + ". Commit the branch, or wait for XA recovery");
        }
    }

    @Override
    public void forget(BranchId xid) {
        if (get(xid).state() == TransactionState.IN_DOUBT) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED, "Branch " + xid + " is in doubt. Commit it or roll it back first");
        }
        vpn.forgetHeuristic(xid).orThrow();
    }
}
