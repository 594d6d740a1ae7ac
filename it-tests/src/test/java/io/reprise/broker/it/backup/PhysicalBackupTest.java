package io.reprise.broker.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.MariaDbSettings;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.process.FileTree;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a copy of the database's files that is taken under load, as a disk snapshot would be (see docs/backup.md). */
@Timeout(300)
@Tag("system")
class PhysicalBackupTest {
    /** The files are copied while the server is paused, which must not outlast the broker's time-outs. */
    private static final String SMALL_REDO_LOG = "--innodb-log-file-size=32M";

    @TempDir
    private Path folder;

    @Test
    void fileSnapshotUnderLoadHasAllConfirmedWorkAndNoPartialTransaction() throws Exception {
        Path original = folder.resolve("original");
        Path copy = folder.resolve("copy");
        BackupLedger ledger = new BackupLedger();
        BackupLedger.LedgerSnapshot before;
        BackupLedger.LedgerSnapshot after;
        long origin;
        try (EmbeddedMariaDb server =
                        EmbeddedMariaDb.start(MariaDbSettings.kept(original).with(SMALL_REDO_LOG));
                EmbeddedBroker broker = BackupTest.start(server, EmbeddedMariaDb.DATABASE)) {
            BackupTest.configure(broker);
            origin = broker.administration().vpn().origin();
            try (BackupLoad load = new BackupLoad(broker, ledger)) {
                BackupTest.awaitMore(ledger, 200);
                before = ledger.snapshot();
                server.pause();
                Files.createDirectories(copy);
                FileTree.copy(original.resolve("data"), copy.resolve("data"));
                after = ledger.snapshot();
                server.resume();
                BackupTest.awaitMore(ledger, 50);
            }
        }

        try (EmbeddedMariaDb server =
                EmbeddedMariaDb.start(MariaDbSettings.kept(copy).with(SMALL_REDO_LOG))) {
            new PageShell(folder).withDatabase(server).run(BackupTest.REPORT_RESTORE);
            try (EmbeddedBroker restored = BackupTest.start(server, EmbeddedMariaDb.DATABASE)) {
                assertThat(restored.administration().vpn().origin()).isNotEqualTo(origin);
                BackupContent.assertConsistentSnapshot(restored, before, after);
            }
        }
    }
}
