package io.reprise.broker.ra.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.arjuna.ats.arjuna.AtomicAction;
import com.arjuna.ats.arjuna.objectstore.StoreManager;
import com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionImple;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.server.NarayanaLog;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.TransactionManager;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The alarm for a heuristic record, with Narayana and without a management model. */
class WildFlyTransactionsTest {
    @RegisterExtension
    final ObservedBroker broker = new ObservedBroker();

    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final Alarms alarms = new Alarms();

    @Test
    void theAlarmLastsAsLongAsTheRecord() throws Exception {
        TransactionImple transaction = leaveRecord(new NarayanaLog(AtomicAction.class::getClassLoader));
        assertThat(alarmsAfterTwoChecks()).isOne();

        StoreManager.getRecoveryStore().remove_committed(transaction.get_uid(), new AtomicAction().type());

        assertThat(alarmsAfterTwoChecks()).isZero();
    }

    @Test
    void theAlarmStaysIfTheLogCannotBeRead() throws Exception {
        leaveRecord(new NarayanaLog(ClassLoader::getPlatformClassLoader));

        assertThat(alarmsAfterTwoChecks()).isOne();
    }

    private TransactionImple leaveRecord(NarayanaLog log) throws Exception {
        TransactionManager manager = TestTransactions.manager();
        manager.begin();
        TransactionImple transaction = (TransactionImple) manager.getTransaction();
        transaction.enlistResource(new ForeignResource().failingToCommit());
        assertThatThrownBy(manager::commit).isInstanceOf(HeuristicMixedException.class);
        new WildFlyTransactions(alarms, executor, InstantSource.system(), log)
                .outcomeUnknown("default", BranchId.of(transaction.getTxId()), "an outage");
        return transaction;
    }

    private long alarmsAfterTwoChecks() {
        for (int i = 0; i < 2; i++) {
            executor.elapseDelays();
            executor.runAll();
        }
        return alarms.activeCount(AlarmCode.COMMIT_OUTCOME_UNKNOWN, "default");
    }
}
