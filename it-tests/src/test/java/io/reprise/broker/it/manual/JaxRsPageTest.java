package io.reprise.broker.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** {@code ExampleProjectsIT} runs the example. */
class JaxRsPageTest {
    private static final Path SOURCES = Path.of("examples/jax-rs/src/main/java/com/example/client");

    @Test
    void everyMethodOnThePageIsFromTheExample() throws IOException {
        StringBuilder example = new StringBuilder();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(SOURCES)) {
            for (Path file : files) {
                example.append(Files.readString(file));
            }
        }

        assertThat(ManualPage.named("../it-tests/examples/jax-rs/README.md").code("java"))
                .isNotEmpty()
                .allSatisfy(block -> assertThat(example).containsIgnoringWhitespaces(block.split("\n\n")));
    }
}
