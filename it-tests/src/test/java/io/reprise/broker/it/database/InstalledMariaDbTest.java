package io.reprise.broker.it.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.testing.NeedsOwnDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstalledMariaDbTest {
    @ParameterizedTest
    @CsvSource({
        "Mac OS X, aarch64, brew install",
        "Windows 11, amd64, winget install",
        "Linux, aarch64, sudo dnf install"
    })
    void withoutOneTheErrorNamesTheCommandAndTheOption(
            String system, String architecture, String command, @TempDir Path folder) throws IOException {
        assertThat(Files.createFile(folder.resolve("dnf")).toFile().setExecutable(true))
                .isTrue();

        assertThatThrownBy(() -> MariaDbBinaries.locate(architecture, new InstalledMariaDb(system, List.of(folder))))
                .hasMessageContainingAll(system + " on " + architecture, command, "-Dreprise.db.url=");
    }

    @Test
    @NeedsOwnDatabase
    void aLinkOnThePathLeadsToItsInstallation(@TempDir Path folder) throws IOException {
        MariaDbBinaries real = MariaDbBinaries.locate();
        Files.createSymbolicLink(folder.resolve("mariadbd"), real.server());

        MariaDbBinaries found = MariaDbBinaries.locate("aarch64", new InstalledMariaDb("Mac OS X", List.of(folder)));

        assertThat(found.folder()).isEqualTo(real.folder().toRealPath());
    }

    @Test
    @NeedsOwnDatabase
    void theFoldersOfTheProgramsAndTheDataMayHaveSpaces(@TempDir Path folder) throws IOException, SQLException {
        Path programs = Files.createSymbolicLink(
                folder.resolve("my programs"), MariaDbBinaries.locate().folder());
        Path data = folder.resolve("my data");

        DataFolder.prepare(data, MariaDbBinaries.checked(programs));

        try (EmbeddedMariaDb server = EmbeddedMariaDb.start(MariaDbSettings.kept(data));
                Connection connection = server.connect()) {
            assertThat(connection.getCatalog()).isEqualTo(EmbeddedMariaDb.DATABASE);
        }
    }
}
