package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerFoldersTest {
    @Test
    void keepsRunningServersOtherFoldersAndTheLatestLogs(@TempDir Path target) throws IOException {
        ServerFolders folders = new ServerFolders(target);
        Path running = Files.createDirectories(folders.own().resolve("data"));
        Path foreign = Files.createDirectories(target.resolve("reprise-server-notes/data"));
        for (int run = 1; run <= 4; run++) {
            Path data = Files.createDirectories(target.resolve("reprise-server-99999999" + run + "/data"));
            Files.setLastModifiedTime(
                    Files.createDirectory(data.resolveSibling("log")), FileTime.fromMillis(run * 10_000L));
        }

        folders.deleteOld();

        assertThat(running).exists();
        assertThat(foreign).exists();
        assertThat(target.resolve("reprise-server-999999991")).doesNotExist();
        assertThat(target.resolve("reprise-server-999999992").toFile().list()).containsExactly("log");
    }
}
