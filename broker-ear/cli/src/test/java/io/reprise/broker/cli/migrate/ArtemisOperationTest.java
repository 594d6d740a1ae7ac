package io.reprise.broker.cli.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.Reprise;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ArtemisOperationTest {
    @Test
    void everyCommandExists() {
        assertThat(ArtemisOperation.ALL)
                .map(operation -> operation.command().replaceFirst(" [A-Z].*", ""))
                .filteredOn(command -> !command.isEmpty())
                .allSatisfy(command -> assertThat(help(command)).startsWith("Usage: " + command + " "));
    }

    @Test
    void manualHasTheSameTable() throws IOException {
        assertThat(Files.readAllLines(Path.of("../../docs/artemis.md")))
                .containsSequence(ArtemisOperation.ALL.stream()
                        .map(operation -> "| `%s` | `%s` | %s |"
                                .formatted(
                                        operation.resource(),
                                        String.join("`, `", operation.names()),
                                        operation.command().isEmpty() ? "None" : "`" + operation.command() + "`"))
                        .toList());
    }

    private static String help(String command) {
        var out = new ByteArrayOutputStream();
        String[] arguments = (command.substring("reprise ".length()) + " --help").split(" ", -1);
        Reprise.run(arguments, Map.of(), InputStream.nullInputStream(), out, out);
        return out.toString(UTF_8);
    }
}
