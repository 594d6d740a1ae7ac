package io.reprise.broker.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.database.DatabaseDump;
import io.reprise.broker.model.management.AlarmCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks docs/operations.md and docs/backup.md against the code. */
class OperationsGuideTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path DOCS = ROOT.resolve("docs");

    private final String guide = Files.readString(DOCS.resolve("operations.md"));

    OperationsGuideTest() throws IOException {}

    @Test
    void guideMentionsEveryAlarm() {
        assertThat(AlarmCode.values()).allSatisfy(alarm -> assertThat(guide).contains("`" + alarm.slug() + "`"));
    }

    @Test
    void documentedBackupCommandsMatchTestedOnes() throws IOException {
        String backup = Files.readString(DOCS.resolve("backup.md"));

        assertThat(backup).contains(String.join(" ", DatabaseDump.OPTIONS));
        assertThat(backup).contains(ReplicaPromotionTest.RELAY_LOG_APPLIED);
    }
}
