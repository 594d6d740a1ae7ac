package io.reprise.broker.ra.decision;

import static org.assertj.core.api.Assertions.assertThat;

import com.arjuna.ats.arjuna.AtomicAction;
import com.arjuna.ats.arjuna.common.arjPropertyManager;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.server.FailingBranches;
import io.reprise.broker.ra.server.LoggedTransaction;
import io.reprise.broker.ra.server.NarayanaLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses Narayana's own file store [WILDFLY.md 51]. */
@Tag("no-linked-rerun")
class LeftRecordsTest {
    private final NarayanaLog log = new NarayanaLog(TestTransactions.manager().getClass()::getClassLoader);
    private final LeftRecords records = new LeftRecords(log);
    private String id;
    private Path file;

    @BeforeEach
    void leaveARecord() throws Exception {
        AtomicAction transaction = new AtomicAction();
        transaction.begin();
        id = transaction.get_uid().stringForm();
        FailingBranches.enlist(transaction, "first", XAException.XA_RETRY);
        FailingBranches.enlist(transaction, "second", XAException.XA_RETRY);
        transaction.commit();
        String name = transaction.get_uid().fileStringForm();
        try (Stream<Path> files = Files.walk(
                Path.of(arjPropertyManager.getObjectStoreEnvironmentBean().getObjectStoreDir()))) {
            file = files.filter(path -> path.endsWith(name)).findFirst().orElseThrow();
        }
        assertThat(ids()).contains(id);
    }

    @Test
    void keepsARecordWhileRecoveryRewritesIt() throws Exception {
        byte[] content = Files.readAllBytes(file);

        for (int written : List.of(0, content.length / 2, content.length)) {
            Files.write(file, Arrays.copyOf(content, written));
            assertThat(ids()).as("after %d bytes", written).contains(id);
        }

        log.delete(id);
        assertThat(ids()).doesNotContain(id);
    }

    @Test
    void forgetsARecordWhoseFileAnOperatorHasDeleted() throws Exception {
        Files.delete(file);

        assertThat(ids()).doesNotContain(id);
    }

    private List<String> ids() throws Exception {
        return records.read().stream().map(LoggedTransaction::id).toList();
    }
}
