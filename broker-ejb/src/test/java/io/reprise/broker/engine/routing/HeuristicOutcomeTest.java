package io.reprise.broker.engine.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.TransactionState;
import io.reprise.broker.model.management.TransactionView;
import io.reprise.broker.model.management.Transactions;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeuristicOutcomeTest {
    private static final BranchId XID = BranchId.parse("7:0a1b:01");

    private TestVpn broker = TestVpn.start();

    @AfterEach
    void stop() {
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aHeuristicDecisionTakesEffectOnceAndIsKeptUntilXaForget(boolean commit, boolean checkpoint) {
        broker.createQueue("q", "t");
        WorkUnit unit = WorkUnit.acknowledging(broker.publishAndReceive(broker.consume("q"), "t", "consumed"));
        unit.publish(TestVpn.message("t", "published"));
        broker.clock.advance(Duration.ofSeconds(5));
        broker.vpn.prepare(XID, unit).orThrow();
        TransactionView inDoubt =
                new TransactionView(XID, TransactionState.IN_DOUBT, "node-1", broker.clock.millis(), 1, 1);
        restart(checkpoint);
        assertThat(transactions().list()).containsExactly(inDoubt);

        if (commit) {
            transactions().commit(XID);
        } else {
            transactions().rollback(XID);
        }
        restart(checkpoint);

        assertThat(transactions().list()).containsExactly(inDoubt.resolved(commit));
        assertThat(List.of(broker.vpn.commitPrepared(XID), broker.vpn.rollbackPrepared(XID)))
                .extracting("code")
                .containsOnly(commit ? ErrorCode.XA_HEURISTIC_COMMIT : ErrorCode.XA_HEURISTIC_ROLLBACK);
        assertThat(broker.vpn.prepare(XID, WorkUnit.publishing(TestVpn.message("t", "again"))))
                .extracting("code")
                .isEqualTo(ErrorCode.XA_DUPLICATE_BRANCH);
        assertThat(broker.drain(broker.consume("q"))).containsExactly(commit ? "published" : "consumed");
        transactions().forget(XID);
        restart(checkpoint);
        assertThat(broker.vpn.preparedBranches()).isEmpty();
    }

    private Transactions transactions() {
        return broker.administration.transactions();
    }

    private void restart(boolean checkpoint) {
        if (checkpoint) {
            broker.checkpointWholeLog();
        }
        broker = broker.restarted();
    }
}
