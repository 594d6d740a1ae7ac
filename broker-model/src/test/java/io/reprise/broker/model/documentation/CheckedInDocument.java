package io.reprise.broker.model.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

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
     * Returns the page at a path under {@code docs/}. Tests run in their module's directory, which may be nested.
     */
    public static CheckedInDocument named(String fileName) {
        Path docs = Path.of("..", "docs");
        return new CheckedInDocument((Files.isDirectory(docs) ? docs : Path.of("..", "..", "docs")).resolve(fileName));
    }

    /** Fails unless the page equals the generated text. */
    public void assertContentEquals(String expected) {
        updateIfWriting(page -> expected);
        assertThat(read())
                .as("%s is stale; produce it with: mvn package -Dreprise.docs=write", file.getFileName())
                .isEqualTo(expected);
    }

    /** Fails unless the text under an existing second-level heading equals the generated text. */
    public void assertSectionEquals(String heading, Object expected) {
        String page = read();
        String headingLine = "\n## " + heading + "\n";
        assertThat(page).as("headings of %s", file.getFileName()).contains(headingLine);
        int start = page.indexOf(headingLine) + headingLine.length();
        int next = page.indexOf("\n## ", start);
        assertContentEquals(page.substring(0, start) + "\n" + expected + (next < 0 ? "" : page.substring(next)));
    }

    void updateIfWriting(UnaryOperator<String> change) {
        if ("write".equals(System.getProperty("reprise.docs"))) {
            write(change.apply(read()));
        }
    }

    private String read() {
        try {
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
