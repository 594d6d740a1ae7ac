package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deleting the last entries of a log stands for the restore of an older copy of the files. */
class RestoreDetectorTest {
    private final String vpn = TestDatabase.newVpn();
    private Path file;
    private long origin;

    @BeforeEach
    void writeLog(@TempDir Path folder) {
        file = folder.resolve("positions");
        origin = takeOverAndAppend();
    }

    @Test
    void aLogThatOtherOwnersContinuedKeepsItsOrigin() {
        startServer(RestoreDetector::runLast);
        takeOverAndAppend();

        assertThat(originAfterRestart()).isEqualTo(origin);
    }

    @Test
    void aLogThatLostOneEntryGetsOneNewOrigin() {
        startServer(RestoreDetector::runLast);
        loseLastEntry();

        assertThat(originAfterRestart()).isNotEqualTo(origin).isEqualTo(originAfterRestart());
    }

    @Test
    void aLossIsNoticedAfterAnotherServerHasWrittenPastIt() {
        startServer(RestoreDetector::runLast);
        loseLastEntry();
        takeOverAndAppend();

        assertThat(originAfterRestart()).isNotEqualTo(origin);
    }

    @Test
    void anEntryThatWasSeenOnlyOnceMayNotHaveBeenOnDisk() {
        startServer(killed -> {});
        loseLastEntry();

        assertThat(originAfterRestart()).isEqualTo(origin);
    }

    @Test
    void aDamagedFileIsReplaced() throws IOException {
        Files.writeString(file, origin + " 1");

        assertThat(originAfterRestart()).isEqualTo(origin);
        assertThat(Files.readAllLines(file)).contains(origin + " 1 4");
    }

    private void startServer(Consumer<RestoreDetector> ending) {
        try (Database database =
                TestDatabase.connect(MariaDbServer.shared().port(), TestDatabase.OPTIONS.withPositionFile(file))) {
            ending.accept(database.restoreDetector().orElseThrow());
        }
    }

    private long originAfterRestart() {
        startServer(RestoreDetector::runLast);
        return takeOverAndAppend();
    }

    /** Returns the origin. */
    private long takeOverAndAppend() {
        try (VpnStore store = TestDatabase.shared().openVpn(vpn, "node")) {
            TestDatabase.appendEntries(store, store.openingCommitNo() + 1, 3);
        }
        return TestDatabase.queryLongs("SELECT origin FROM vpn WHERE name = '" + vpn + "'")
                .get(0);
    }

    private void loseLastEntry() {
        TestDatabase.execute("DELETE FROM log_entry WHERE vpn = '" + vpn + "' ORDER BY commit_no DESC LIMIT 1");
    }
}
