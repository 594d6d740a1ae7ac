package io.reprise.broker.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RemovalCauseTest {
    @Test
    void manualListsExactlyTheCauses() throws IOException {
        Stream<String> titles = Files.readAllLines(Path.of("../docs/reference/messages.md")).stream()
                .dropWhile(line -> !line.startsWith("| Cause |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .map(row -> row.substring(2, row.indexOf(" |")));

        assertThat(titles)
                .containsExactlyElementsOf(Stream.of(RemovalCause.values())
                        .map(RemovalCause::title)
                        .toList());
    }
}
