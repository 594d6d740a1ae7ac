package io.reprise.broker.ra.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.arjuna.ats.arjuna.AtomicAction;
import io.reprise.broker.ra.fake.TestTransactions;
import java.util.ArrayList;
import java.util.List;
import javax.transaction.xa.XAException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the records that Narayana itself has written. */
@Tag("no-linked-rerun")
class LoggedTransactionTest {
    private final NarayanaLog log = new NarayanaLog(TestTransactions.manager().getClass()::getClassLoader);

    @Test
    void theProbeAcceptsThisVersion() {
        assertThat(log.isSupported()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {XAException.XAER_RMFAIL, XAException.XAER_RMERR, 0})
    void namesTheBranchesThatFailedToCommit(int errorCode) throws Exception {
        AtomicAction transaction = new AtomicAction();
        transaction.begin();
        String id = transaction.get_uid().stringForm();
        List<LoggedTransaction.Participant> failed =
                new ArrayList<>(List.of(FailingBranches.enlist(transaction, "first", XAException.XA_RETRY)));
        for (String name : List.of("", "a", "ab", "abc", "java:/Bücher laden")) {
            failed.add(FailingBranches.enlist(transaction, name, errorCode));
        }
        assertThat(log.isRunning(id)).isTrue();

        transaction.commit();

        assertThat(log.leftToRecovery()).contains(id);
        LoggedTransaction record = log.read(id).orElseThrow();
        assertThat(record.participants()).containsExactlyInAnyOrderElementsOf(failed);
        assertThat(record.heuristic()).isEqualTo(errorCode != XAException.XAER_RMFAIL);
        assertThat(LoggedTransaction.idOf(failed.get(0).xid())).isEqualTo(id);
        log.delete(id);
        assertThat(log.read(id)).isEmpty();
    }
}
