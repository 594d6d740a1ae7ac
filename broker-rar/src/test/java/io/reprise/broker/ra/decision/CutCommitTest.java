package io.reprise.broker.ra.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.spi.management.ServerCommits;
import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.server.FinishedBranches;
import io.reprise.broker.ra.server.NarayanaLog;
import io.reprise.broker.ra.server.RetriableXaResource;
import io.reprise.broker.ra.xa.BranchRegistry;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.TransactionManager;
import java.sql.SQLNonTransientConnectionException;
import java.util.List;
import java.util.Set;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A database's connection ends during a one-phase commit with Narayana [WILDFLY.md 49]. */
@Tag("no-linked-rerun")
class CutCommitTest {
    private final TransactionManager manager = TestTransactions.manager();
    private final NarayanaLog log = new NarayanaLog(getClass()::getClassLoader);

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    /** Fails as Connector/J does, without an error code. */
    private final XAResource driver = new ForeignResource() {
        @Override
        public void commit(Xid xid, boolean onePhase) throws XAException {
            XAException failure = new XAException("Socket error");
            failure.initCause(new SQLNonTransientConnectionException("Socket error", "08000"));
            throw failure;
        }
    };

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCommitThrowsAndLeavesNoRecordForAnOperator(boolean restarts) throws Exception {
        KeptDecisions decisions = startDecisions();
        BranchRegistry registry = new BranchRegistry();
        registry.setDecisionsIfAbsent(decisions);
        List<String> before = log.leftToRecovery();
        Set<String> notesBefore = new FinishedBranches(log).read().keySet();
        manager.begin();
        manager.getTransaction().enlistResource(new RetriableXaResource(driver, null, registry));

        assertThatThrownBy(manager::commit).isInstanceOf(HeuristicMixedException.class);

        KeptDecisions later = restarts ? startDecisions() : decisions;
        later.settleHeuristics();
        assertThat(log.leftToRecovery()).isSubsetOf(before);

        later.settleHeuristics();
        assertThat(new FinishedBranches(log).read().keySet()).isSubsetOf(notesBefore);
    }

    private KeptDecisions startDecisions() {
        return new KeptDecisions(TestTransactions.server(), log, ServerCommits.Registry.of(broker.spi()));
    }
}
