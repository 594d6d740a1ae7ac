package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the shipped scripts agree with each other and with their properties file. */
class ServerScriptsTest {
    private static final Path SCRIPTS = Path.of("../broker-ear/src/main/server");

    @Test
    void thePropertiesFileListsExactlyTheKeysThatTheScriptsRead() throws IOException {
        // The build prepends an embed-server line, which also reads a key, to the offline scripts.
        Set<String> read =
                new HashSet<>(matches(Path.of("../broker-ear/pom.xml"), "embed-server .*\\{(reprise[.a-z]+)"));
        try (Stream<Path> files = Files.list(SCRIPTS)) {
            for (Path file : files.toList()) {
                read.addAll(matches(file, "\\$\\{(reprise[.a-zA-Z]+)"));
            }
        }

        assertThat(read).isEqualTo(matches(SCRIPTS.resolve("reprise.properties"), "(?m)^#?(reprise[.a-zA-Z]+)="));
    }

    @Test
    void undoCoversEveryResourceThatSetupChanges() throws IOException {
        assertThat(changedResources("reprise-undo.cli")).isNotEmpty().isEqualTo(changedResources("reprise-setup.cli"));
    }

    private static Set<String> changedResources(String script) throws IOException {
        return matches(SCRIPTS.resolve(script), "(?m)^ *(/\\S+):(?:add|remove|write-attribute|undefine-attribute)\\b");
    }

    private static Set<String> matches(Path file, String regex) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
    }
}
