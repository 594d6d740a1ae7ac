package io.reprise.broker.ra.decision;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.management.ServerCommits;
import io.reprise.broker.model.spi.management.ServerCommits.Unfinished;
import io.reprise.broker.ra.environment.ServerTransactions;
import io.reprise.broker.ra.environment.XaOverlap;
import io.reprise.broker.ra.server.FinishedBranches;
import io.reprise.broker.ra.server.ForeignBranch;
import io.reprise.broker.ra.server.LoggedTransaction;
import io.reprise.broker.ra.server.NamedResource;
import io.reprise.broker.ra.server.NarayanaLog;
import io.reprise.broker.ra.server.NarayanaRecovery;
import io.reprise.broker.ra.xa.Branch;
import io.reprise.broker.ra.xa.DecisionHost;
import io.reprise.broker.ra.xa.OverlapHost;
import io.reprise.broker.ra.xa.XaFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;

/**
 * Keeps a decision to commit for as long as a database lists one of the transaction's branches [WILDFLY.md 68]. Thread-safe.
 *
 * <ol>
 *   <li>A {@link DecisionKeeper} stays in the record, after a failed commit as after a crash.
 *   <li>Each recovery scan asks the broker to commit that keeper.
 *   <li>The broker commits the branches that the databases still list, and refuses until none is left.
 *   <li>If Narayana had given such a branch up as heuristic, the broker deletes the record.
 * </ol>
 */
public final class KeptDecisions implements DecisionHost, ServerCommits.Local {
    private static final System.Logger LOG = SafeLogger.of(KeptDecisions.class);
    private static final Set<Integer> HEURISTIC_CODES =
            Set.of(XAException.XA_HEURCOM, XAException.XA_HEURRB, XAException.XA_HEURMIX, XAException.XA_HEURHAZ);

    private final ServerTransactions transactions;
    private final NarayanaLog log;
    private final Registry engine;
    private final LeftRecords records;
    private final Optional<OverlapHost> overlapHost;
    private final Set<DecisionKeeper> running = ConcurrentHashMap.newKeySet();

    /** The branches that the broker has committed in recovery's place, or that were never prepared, while their transactions run or have a record. */
    private final FinishedBranches finished;

    /** What each keeper waited for at the last recovery scan, for as long as its transaction has a record. */
    private final Map<BranchId, String> lastAwaited = new ConcurrentHashMap<>();

    public KeptDecisions(ServerTransactions transactions, NarayanaLog log, Registry engine) {
        this.transactions = transactions;
        this.overlapHost = Optional.ofNullable(XaOverlap.of(transactions));
        this.log = log;
        this.engine = engine;
        this.records = new LeftRecords(log);
        this.finished = new FinishedBranches(log);
    }

    @Override
    public void branchBegan(Branch branch, String vpnName) {
        transactions.register(new KeeperEnlistment(branch, vpnName, transactions, running, engine));
    }

    @Override
    public Optional<OverlapHost> overlapHost() {
        return overlapHost;
    }

    @Override
    public boolean protects(Xid xid) {
        return running.stream()
                .filter(keeper -> keeper.prepared().isPresent())
                .flatMap(keeper -> keeper.note().branches().stream())
                .anyMatch(branch -> branch.xid().equals(BranchId.of(xid)));
    }

    @Override
    public void discardRecordOf(Xid xid) {
        BranchId branch = BranchId.of(xid);
        if (branch.transactionNode().isPresent()) {
            noteFinished(branch);
        }
    }

    private void noteFinished(BranchId branch) {
        try {
            finished.add(branch);
        } catch (Exception e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot note that branch " + branch
                            + " is finished. A heuristic record of it is left to an operator",
                    e);
        }
    }

    /** The running transactions come first, so that one that ends meanwhile is found in the log. */
    @Override
    public List<BranchId> recover() throws XAException {
        Set<BranchId> listed = refusing();
        for (LoggedTransaction record : readLog()) {
            listed.addAll(CommitNote.allIn(record).keySet());
            listed.addAll(ofOtherFactories(record));
        }
        return List.copyOf(listed);
    }

    /**
     * Recovery completes a branch that the broker does not have only if it scans the factory that the record names. It never scans one that an
     * application defines [WILDFLY.md 97], so such a branch must be listed, and its commit answered as unknown.
     */
    private static List<BranchId> ofOtherFactories(LoggedTransaction record) {
        return record.participants().stream()
                .filter(each -> !record.heuristic()
                        && each.product().startsWith(NamedResource.PRODUCT)
                        && !each.jndiName().equals(ServerTransactions.RECOVERY_JNDI_NAME))
                .map(LoggedTransaction.Participant::xid)
                .toList();
    }

    private Set<BranchId> refusing() {
        return running.stream()
                .filter(DecisionKeeper::hasRefused)
                .flatMap(keeper -> keeper.prepared().stream())
                .collect(Collectors.toCollection(HashSet::new));
    }

    private List<LoggedTransaction> readLog() throws XAException {
        try {
            return records.readAll();
        } catch (Exception e) {
            throw XaFailure.withoutStackTrace(XAException.XAER_RMFAIL, "Cannot read the transaction log", e);
        }
    }

    @Override
    public boolean commit(BranchId xid) throws XAException {
        if (refusing().contains(xid)) {
            throw DecisionKeeper.refusal("a running transaction");
        }
        for (LoggedTransaction record : readLog()) {
            CommitNote note = CommitNote.allIn(record).get(xid);
            if (note != null) {
                finish(record, xid, note);
                return true;
            }
        }
        return false;
    }

    private void finish(LoggedTransaction record, BranchId keeper, CommitNote note) throws XAException {
        String awaited = note.branches().stream()
                .flatMap(branch -> finish(record, branch).map(cause -> branch.jndiName() + " (" + cause + ")").stream())
                .collect(Collectors.joining(", "));
        if (!awaited.isEmpty()) {
            lastAwaited.put(keeper, awaited);
            throw DecisionKeeper.refusal(awaited);
        }
    }

    /** Returns why the branch is still unfinished. Waiting would not change a heuristic outcome, which gets an alarm of its own. */
    private Optional<String> finish(LoggedTransaction record, ForeignBranch branch) {
        if (!branch.isDataSource()) {
            return Optional.of("XA recovery has not completed it")
                    .filter(cause ->
                            !record.heuristic() && record.foreignNames().contains(branch.jndiName()));
        }
        try {
            if (new NarayanaRecovery(log.narayana()).commitIfListed(branch.xid(), branch.jndiName())) {
                noteFinished(branch.xid());
                LOG.log(System.Logger.Level.INFO, "Committed transaction " + record.id() + " in " + branch.jndiName());
            }
            return Optional.empty();
        } catch (Exception e) {
            return e instanceof XAException error && HEURISTIC_CODES.contains(error.errorCode) && record.heuristic()
                    ? Optional.empty()
                    : Optional.of(describe(e));
        }
    }

    private static String describe(Exception failure) {
        if (failure instanceof XAException error && error.errorCode == XAException.XAER_NOTA) {
            return "an old database session still owns the branch; end that session";
        }
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }

    @Override
    public List<Unfinished> unfinished(String vpnName) {
        return unfinished().stream()
                .filter(commit -> commit.vpnName().equals(vpnName))
                .toList();
    }

    /** Reads in the order of {@link #recover}. */
    List<Unfinished> unfinished() {
        Map<BranchId, CommitNote> notes = new HashMap<>();
        running.forEach(keeper -> keeper.prepared().ifPresent(xid -> notes.put(xid, keeper.note())));
        ask(records::read).forEach(record -> notes.putAll(CommitNote.allIn(record)));
        List<Unfinished> commits = new ArrayList<>();
        notes.forEach((keeper, note) -> commits.add(new Unfinished(
                LoggedTransaction.idOf(keeper),
                note.vpnName(),
                lastAwaited.getOrDefault(keeper, note.resourceNames()),
                note.endpointName())));
        return commits;
    }

    @Override
    public Set<String> committingVpns() {
        Set<String> names = new HashSet<>();
        running.forEach(keeper -> names.add(keeper.note().vpnName()));
        unfinished().forEach(commit -> names.add(commit.vpnName()));
        return names;
    }

    @Override
    public String transactionNodeId() {
        return ask(log::nodeIdentifier);
    }

    @Override
    public Progress progressOf(BranchId branch) {
        if (branch.transactionNode().isEmpty()) {
            return Progress.UNKNOWN;
        }
        if (ask(() -> log.isRunning(LoggedTransaction.idOf(branch)))) {
            return Progress.RUNNING;
        }
        boolean logged = ask(records::read).stream()
                .flatMap(record -> record.participants().stream())
                .anyMatch(participant -> participant.xid().equals(branch));
        return logged ? Progress.COMMITTED : Progress.UNKNOWN;
    }

    private static <T> T ask(Callable<T> query) {
        try {
            return query.call();
        } catch (Exception e) {
            throw new BrokerException(ErrorCode.NOT_ALLOWED, "Cannot read WildFly's transaction log: " + e, e);
        }
    }

    /**
     * Deletes the heuristic records all of whose branches are finished. A recovery scan can write such a record back, so
     * the branches are remembered until a later call misses the record.
     *
     * @return the heuristic records that have no keeper, and are left to an operator
     */
    List<LoggedTransaction> settleHeuristics() throws Exception {
        lastAwaited.keySet().removeIf(this::hasEndedWithoutRecord);
        Set<BranchId> noted = new HashSet<>();
        for (Map.Entry<String, BranchId> note : finished.read().entrySet()) {
            if (hasEndedWithoutRecord(note.getValue())) {
                finished.delete(note.getKey());
            } else {
                noted.add(note.getValue());
            }
        }
        List<LoggedTransaction> left = new ArrayList<>();
        for (LoggedTransaction record : records.read()) {
            if (!record.heuristic()
                    || record.foreignNames().isEmpty()
                    || !CommitNote.allIn(record).isEmpty()) {
                continue;
            }
            if (record.participants().stream().allMatch(each -> noted.contains(each.xid()))) {
                log.delete(record.id());
            } else {
                left.add(record);
            }
        }
        return left;
    }

    private boolean hasEndedWithoutRecord(BranchId xid) {
        String id = LoggedTransaction.idOf(xid);
        return !ask(() -> log.isRunning(id)) && !log.contains(id);
    }
}
