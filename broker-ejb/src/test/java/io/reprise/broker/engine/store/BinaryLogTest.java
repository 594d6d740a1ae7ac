package io.reprise.broker.engine.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.testing.NeedsOwnDatabase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the store writes to MariaDB's binary log. */
@Timeout(60)
@NeedsOwnDatabase
class BinaryLogTest {
    private static final int BODY_BYTES = 500_000;

    private static MariaDbServer server;

    @BeforeAll
    static void start() {
        server = MariaDbServer.startDedicated("--log-bin=binlog", "--sync-binlog=1", "--debug-no-sync");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"plain, USAGE, 3", "privileged, BINLOG ADMIN, 1"})
    void logsABodyOnceIfTheUserMayChangeItsSessionsLogging(String user, String privilege, long copies)
            throws SQLException {
        String schema = server.newDatabase();
        server.execute("GRANT ALL ON " + schema + ".* TO " + user + "@'%' IDENTIFIED BY 'secret'");
        server.execute("GRANT " + privilege + " ON *.* TO " + user + "@'%'");

        try (Database database = Database.connect(
                        server.url(schema) + "?useServerPrepStmts=true", user, "secret", TestDatabase.OPTIONS);
                VpnStore store = database.openVpn("default", "node")) {
            long first = store.openingCommitNo() + 1;
            long start = loggedBytes();
            store.append(TestDatabase.entry(store, first, "x".repeat(BODY_BYTES).getBytes(UTF_8)));
            long last = TestDatabase.appendEntries(store, first + 1, 1);
            store.writeCheckpoint(Rows.batch(Rows.checkpoint("default", last)));

            store.deleteEntries(List.of(first));

            assertThat(store.readHeads(first, first)).isEmpty();
            assertThat(loggedBytes() - start).isBetween(copies * BODY_BYTES, copies * BODY_BYTES + 10_000);
            List<String> advice = new ArrayList<>();
            database.advise(1, (code, subject, detail) -> advice.add(detail));
            assertThat(advice).filteredOn(line -> line.contains("BINLOG ADMIN")).hasSize(copies == 1 ? 0 : 1);
        }
    }

    @Test
    void adviceWarnsOfTheServerWideSettingAndThenAsksOnlyForNewConnections() {
        String schema = server.newDatabase();
        server.execute("GRANT ALL ON " + schema + ".* TO advised@'%' IDENTIFIED BY 'secret'");
        try (Database database = Database.connect(server.url(schema), "advised", "secret", TestDatabase.OPTIONS)) {
            assertThat(binaryLogAdvice(database)).contains("BINLOG ADMIN", "new connections", "change data capture");

            server.execute("SET GLOBAL binlog_row_image = MINIMAL, GLOBAL binlog_annotate_row_events = OFF");

            assertThat(binaryLogAdvice(database))
                    .contains("older than", "Restart")
                    .doesNotContain("BINLOG ADMIN");
            try (Database restarted = Database.connect(server.url(schema), "advised", "secret", TestDatabase.OPTIONS)) {
                assertThat(binaryLogAdvice(restarted)).isEmpty();
            }
        } finally {
            server.execute("SET GLOBAL binlog_row_image = FULL, GLOBAL binlog_annotate_row_events = ON");
        }
    }

    private static String binaryLogAdvice(Database database) {
        List<String> advice = new ArrayList<>();
        database.advise(1, (code, subject, detail) -> advice.add(detail));
        advice.removeIf(line -> !line.contains("binary log"));
        return String.join("\n", advice);
    }

    private static long loggedBytes() throws SQLException {
        try (Connection connection = server.connect("");
                ResultSet status = connection.createStatement().executeQuery("SHOW MASTER STATUS")) {
            status.next();
            return status.getLong("Position");
        }
    }
}
