package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.testing.NeedsOwnDatabase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that a log entry (one commit's row) is written by one prepared statement, outside any transaction [LOG.md L1]. */
@Timeout(60)
@NeedsOwnDatabase
class L1OneStatementTest {
    private static final long ENTRIES = 50;

    @Test
    void appendSendsOnlyOneInsert() throws SQLException {
        try (VpnStore store = TestDatabase.shared().openVpn(TestDatabase.newVpn(), "node");
                Connection observer = MariaDbServer.shared().connect("")) {
            long last = TestDatabase.appendEntries(store, store.openingCommitNo() + 1, 1);
            Map<String, Long> before = statementCounts(observer);

            TestDatabase.appendEntries(store, last + 1, (int) ENTRIES);

            Map<String, Long> after = statementCounts(observer);
            after.replaceAll((name, count) -> count - before.getOrDefault(name, 0L));
            assertThat(after).containsEntry("Com_insert", ENTRIES).containsEntry("Com_stmt_execute", ENTRIES);
            assertThat(after)
                    .containsEntry("Com_stmt_prepare", 0L)
                    .containsEntry("Com_begin", 0L)
                    .containsEntry("Com_commit", 0L);
        }
    }

    static Map<String, Long> statementCounts(Connection observer) throws SQLException {
        Map<String, Long> counts = new HashMap<>();
        try (Statement statement = observer.createStatement();
                ResultSet rows = statement.executeQuery("SHOW GLOBAL STATUS LIKE 'Com\\_%'")) {
            while (rows.next()) {
                counts.put(rows.getString(1), rows.getLong(2));
            }
        }
        return counts;
    }
}
