package io.reprise.broker.ra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArtemisMembersTest {
    private static final Pattern USE = Pattern.compile("\\.(call|create)\\(\\s*\"([\\w.]+)\"");

    @ParameterizedTest
    @ValueSource(strings = {"EmbeddedArtemis", "EmbeddedStore", "JournalNote", "QueueOperations", "ServerMessages"})
    void listsEveryCallThatNoCheckTriesOut(String caller) throws IOException {
        String source = Files.readString(Path.of("src/main/java/io/reprise/broker/ra/artemis", caller + ".java"));

        assertThat(USE.matcher(source)
                        .results()
                        .map(use -> use.group(1).equals("call") ? " " + use.group(2) + "/" : use.group(2) + " new/"))
                .isNotEmpty()
                .allMatch(ArtemisMembers.USED::contains);
    }
}
