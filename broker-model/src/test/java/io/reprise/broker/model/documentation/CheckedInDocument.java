package io.reprise.broker.model.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A page under {@code docs/} that is generated from declarations in the code. A test compares the page with the
 * generated text and fails if it is stale. With {@code -Dreprise.docs=write}, the test rewrites the page instead.
 */
public final class CheckedInDocument {
    private final Path file;

    private CheckedInDocument(Path file) {
        this.file = file;
    }

    /**
     * Returns the page with the given file name. The path is relative to the module's directory, in which its tests
     * run.
     */
    public static CheckedInDocument named(String fileName) {
        return new CheckedInDocument(Path.of("..", "docs", fileName));
    }

    /** Fails unless the page equals the generated text. */
    public void assertContentEquals(String expected) {
        try {
            if ("write".equals(System.getProperty("reprise.docs"))) {
                Files.createDirectories(file.getParent());
                Files.writeString(file, expected);
            }
            assertThat(Files.exists(file) ? Files.readString(file) : "")
                    .as("docs/%s is stale; produce it with: mvn test -Dreprise.docs=write", file.getFileName())
                    .isEqualTo(expected);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
