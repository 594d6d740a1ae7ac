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
        Set<String> undone = changedResources("reprise-undo.cli");
        Set<String> changed = changedResources("reprise-setup.cli");

        // The installer sets this one itself, for --hold-format-level.
        changed.add("/system-property=reprise.upgrade.hold");
        // One loop removes the properties that a server may lack.
        assertThat(undone.remove("/system-property=$reprise_property")).isTrue();
        changed.removeIf(resource -> resource.matches(
                "/system-property=reprise.(factory..*|setup..*|jndi..*managed|artemis.redirectBeans)"));
        assertThat(undone).isNotEmpty().isEqualTo(changed);
    }

    private static Set<String> changedResources(String script) throws IOException {
        return matches(SCRIPTS.resolve(script), "(?m)^ *(/\\S+):(?:add|remove|write-attribute|undefine-attribute)\\b");
    }

    private static Set<String> matches(Path file, String regex) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(HashSet::new));
    }
}
