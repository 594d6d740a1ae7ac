package io.reprise.broker.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

        assertThat(ManualPage.named(ManualPage.EAR_EXAMPLE).code("java"))
                .isNotEmpty()
                .allSatisfy(block -> assertThat(example).containsIgnoringWhitespaces(block));
    }
}
