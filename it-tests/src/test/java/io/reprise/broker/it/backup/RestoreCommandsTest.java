package io.reprise.broker.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.MariaDbSettings;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The commands of docs/backup.md restore every row or fail, in a shell without strict options. The embedded MariaDB 11.4 writes an index beside
 * each binary log. It comes without {@code mariadb-backup}, so only the system's MariaDB is copied.
 */
@Timeout(300)
@Tag("system")
class RestoreCommandsTest {
    private static final ManualPage PAGE = ManualPage.named("backup.md");
    private static final String PLAIN_SHELL = "set +eu +o pipefail\n";
    private static final String ROLL_FORWARD = PAGE.commands("--stop-datetime").replace("2026-03-14", "2037-03-14");
    private static final int LOGS = 12;
    private static final int ROWS_PER_LOG = 100;

    private final Properties originalProperties =
            (Properties) System.getProperties().clone();

    @TempDir
    private Path folder;

    @AfterEach
    void restoreProperties() {
        System.setProperties(originalProperties);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDumpRollsForwardThroughAllLogsOrFails(boolean systemsMariaDb) throws Exception {
        try (EmbeddedMariaDb server = start(systemsMariaDb)) {
            run(server, PAGE.commands("--master-data"));
            fillLogsAndMoveThem(server);
            server.start();

            loadDump(server);
            run(server, ROLL_FORWARD);
            assertThat(invoices(server)).isEqualTo(LOGS * ROWS_PER_LOG);

            assertFailsAfter(server, "truncate -s -200 binlogs/eu1-bin.000015", "ERROR");
            assertFailsAfter(server, "rm binlogs/eu1-bin.000011", "eu1-bin.000011");
            assertFailsAfter(server, "rm binlogs/eu1-bin.000009", "eu1-bin.000009");
            assertThat(invoices(server)).isZero();
        }
    }

    @Test
    void theChecklistsCopyRollsForwardOverAPreparedTransactionAndADumpDoesNot() throws Exception {
        String copy = ManualPage.named("production.md").commands("backup.tmp");
        try (EmbeddedMariaDb server = start(true)) {
            sql(server, "XA START 'web'; INSERT INTO invoice VALUES (NULL, 1); XA END 'web'; XA PREPARE 'web'");
            run(server, copy);
            run(server, PAGE.commands("--master-data"));
            sql(server, "XA COMMIT 'web'");
            fillLogsAndMoveThem(server);
            // The server is down, and this failure must leave the previous backup in place.
            failure(server, copy);

            new PageShell(folder).restoreFiles(server, PAGE.commands("--copy-back"));
            run(server, ROLL_FORWARD);

            assertThat(invoices(server)).isEqualTo(LOGS * ROWS_PER_LOG + 1);
            loadDump(server);
            assertThat(failure(server, ROLL_FORWARD)).contains("XAER_NOTA");
        }
    }

    @Test
    void aRestoreReplacesASchemaWithForeignKeys() throws Exception {
        try (EmbeddedMariaDb server = start(false)) {
            sql(server, "INSERT INTO invoice VALUES (NULL, 1)");
            run(server, PAGE.commands("=reprise.sql reprise"));
            sql(server, "INSERT INTO invoice VALUES (NULL, 1)");

            assertThat(run(server, PAGE.commands("reprise < reprise.sql"))).doesNotContain("ERROR");

            assertThat(invoices(server)).isOne();
        }
    }

    /** The current log is number 9, which is no octal number, and an older one exists. */
    private EmbeddedMariaDb start(boolean systemsMariaDb) throws Exception {
        if (systemsMariaDb) {
            System.setProperty("reprise.test.mariadb", PageShell.SYSTEM_MARIADB);
        }
        EmbeddedMariaDb server = EmbeddedMariaDb.start(MariaDbSettings.kept(folder.resolve("server"))
                .with("--innodb-log-file-size=32M")
                .with("--binlog-format=ROW")
                .with("--log-bin="
                        + Files.createDirectory(folder.resolve("logs")).resolve("eu1-bin")));
        sql(server, """
                RESET MASTER TO 8;
                CREATE TABLE customer (id INT PRIMARY KEY);
                CREATE TABLE invoice (id SERIAL, customer INT, FOREIGN KEY (customer) REFERENCES customer (id));
                FLUSH BINARY LOGS;
                INSERT INTO customer VALUES (1)""");
        return server;
    }

    private void fillLogsAndMoveThem(EmbeddedMariaDb server) throws Exception {
        sql(
                server,
                ("INSERT INTO invoice SELECT NULL, 1 FROM seq_1_to_" + ROWS_PER_LOG + "; FLUSH BINARY LOGS;")
                        .repeat(LOGS));
        server.stop();
        run(server, "mv logs binlogs && mkdir logs && touch binlogs/eu1-bin.old.000012");
    }

    private void loadDump(EmbeddedMariaDb server) throws Exception {
        sql(server, "DROP DATABASE reprise");
        run(server, PAGE.commands("CHANGE MASTER"));
    }

    private void assertFailsAfter(EmbeddedMariaDb server, String damage, String error) throws Exception {
        loadDump(server);
        run(server, damage);
        assertThat(failure(server, ROLL_FORWARD)).contains(error).doesNotContain("Rolled forward");
    }

    private static int invoices(EmbeddedMariaDb server) throws SQLException {
        return new TestSchema(server.jdbcUrl(), server.user(), server.password())
                .column("SELECT id FROM invoice")
                .size();
    }

    private void sql(EmbeddedMariaDb server, String statements) throws Exception {
        run(server, "mariadb reprise -e \"" + statements + "\"");
    }

    private String run(EmbeddedMariaDb server, String script) throws IOException, InterruptedException {
        return new PageShell(folder).withDatabase(server).run(PLAIN_SHELL + script);
    }

    private String failure(EmbeddedMariaDb server, String script) throws IOException, InterruptedException {
        return run(server, script + "[ $? != 0 ]");
    }
}
