package io.reprise.broker.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code ExampleProjectsIT} runs the example. */
class EarPagesTest {

    @Test
    void theLaboratorysCodeIsPrintedAsItIsInTheExample() throws IOException {
        StringBuilder example = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of("examples/ear"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                example.append(Files.readString(file));
            }
        }
        List<String> printed = new ArrayList<>(ManualPage.named("ear.md").code("java"));
        printed.add(ManualPage.named("java-api.md").code("java", "class ArchiveSetup"));
        printed.add(ManualPage.named("java-api.md").code("java", "class WeeklyReport"));

        assertThat(printed).allSatisfy(block -> assertThat(example).containsIgnoringWhitespaces(block));
    }
}
