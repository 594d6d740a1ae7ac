package io.reprise.broker.it.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.MariaDbSettings;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the point-in-time recovery of docs/backup.md. Both backups are taken under load, and the schema is dropped later. It uses the
 * system's MariaDB, because {@code mariadb-backup} must match the server's version.
 */
@Timeout(300)
@Tag("system")
class PointInTimeRecoveryTest {
    private static final ManualPage PAGE = ManualPage.named("backup.md");
    private static final String TIME_ON_PAGE = "2026-03-14 10:29:00";

    private static final Properties ORIGINAL_PROPERTIES =
            (Properties) System.getProperties().clone();

    @TempDir
    private static Path folder;

    private static EmbeddedMariaDb original;
    private static BackupLedger.LedgerSnapshot before;
    private static BackupLedger.LedgerSnapshot after;
    private static LocalDateTime stopTime;
    private static long origin;

    @BeforeAll
    static void backUpAndLoseTheDatabase() throws Exception {
        System.setProperty("reprise.test.mariadb", PageShell.SYSTEM_MARIADB);
        useServerFolder("wildfly");
        Path binlogs = Files.createDirectory(folder.resolve("binlogs"));
        original = EmbeddedMariaDb.start(settings("original")
                .with("--log-bin=" + binlogs.resolve("binlog"))
                .with("--sync-binlog=1")
                .with("--binlog-format=ROW"));
        try (EmbeddedMariaDb server = original) {
            try (EmbeddedBroker broker = BackupTest.start(server, EmbeddedMariaDb.DATABASE)) {
                BackupTest.configure(broker);
                origin = broker.administration().vpn().origin();
                backUpUnderLoad(broker);
            }
            run(server, "mariadb -e 'DROP DATABASE reprise'");
        }
    }

    private static void backUpUnderLoad(EmbeddedBroker broker) throws Exception {
        BackupLedger ledger = new BackupLedger();
        try (BackupLoad load = new BackupLoad(broker, ledger)) {
            BackupTest.awaitMore(ledger, 50);
            String nextFile = "mariadb -e 'FLUSH BINARY LOGS'\n";
            run(
                    original,
                    nextFile
                            + PAGE.commands("--master-data")
                            + ManualPage.named("production.md").commands("--backup")
                            + nextFile);
            BackupTest.awaitMore(ledger, 50);
            before = ledger.snapshot();
            stopTime = LocalDateTime.now(ZoneOffset.UTC).withNano(0).plusSeconds(1);
            await().until(() -> LocalDateTime.now(ZoneOffset.UTC).isAfter(stopTime));
            after = ledger.snapshot();
            BackupTest.awaitMore(ledger, 50);
        }
    }

    @AfterAll
    static void restoreProperties() {
        System.setProperties(ORIGINAL_PROPERTIES);
    }

    @Test
    void aDumpIsRolledForwardAndAnyServerNoticesTheRestore() throws Exception {
        useServerFolder("new-wildfly");

        try (EmbeddedMariaDb server = EmbeddedMariaDb.start(settings("loaded"))) {
            run(server, PAGE.commands("CHANGE MASTER") + rollForward());

            assertRecovered(server);
        }
    }

    @Test
    void aPhysicalBackupIsRolledForwardAndTheFormerServerNoticesTheRestore() throws Exception {
        useServerFolder("wildfly");

        try (EmbeddedMariaDb server = EmbeddedMariaDb.start(settings("copied"))) {
            new PageShell(folder).restoreFiles(server, PAGE.commands("--copy-back"));
            run(server, rollForward());

            assertRecovered(server);
        }
    }

    private static void assertRecovered(EmbeddedMariaDb server) throws Exception {
        try (EmbeddedBroker restored = BackupTest.start(server, EmbeddedMariaDb.DATABASE)) {
            assertThat(restored.administration().vpn().origin()).isNotEqualTo(origin);
            BackupContent.assertConsistentSnapshot(restored, before, after);
        }
    }

    private static void useServerFolder(String name) throws IOException {
        System.setProperty(
                "jboss.server.data.dir",
                Files.createDirectories(folder.resolve(name)).toString());
    }

    private static MariaDbSettings settings(String name) {
        return MariaDbSettings.kept(folder.resolve(name)).with("--innodb-log-file-size=32M");
    }

    private static String rollForward() {
        return PAGE.commands(TIME_ON_PAGE)
                .replace(TIME_ON_PAGE, stopTime.format(DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss")));
    }

    private static void run(EmbeddedMariaDb server, String script) throws Exception {
        new PageShell(folder).withDatabase(server).with(Map.of("TZ", "UTC")).run(script);
    }
}
