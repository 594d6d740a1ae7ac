package io.reprise.broker.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** The fenced code blocks of a page of the manual. */
public record ManualPage(List<Block> blocks) {
    /** The README of the example EAR, as a name for {@link #named}. */
    public static final String EAR_EXAMPLE = "../it-tests/examples/ear/README.md";

    static final Path DOCS = Path.of("..", "docs");

    private static final Pattern BLOCK = Pattern.compile(
            "(?ms)(?:Save\\sthis\\sas\\s`([^`]+)`:\\s+)?^( *)```(\\w*)\\n(.*?)^ *```(?:\\s+```text\\n(.*?)^ *```)?");

    /**
     * @param file the path under which the page says to save the block, or empty
     * @param output the {@code text} block that follows directly, or empty
     */
    public record Block(String language, String code, String file, String output) {}

    public static ManualPage named(String page) {
        try {
            return new ManualPage(BLOCK.matcher(Files.readString(DOCS.resolve(page)))
                    .results()
                    .map(block -> new Block(
                            block.group(3),
                            block.group(4).indent(-block.group(2).length()),
                            Objects.requireNonNullElse(block.group(1), ""),
                            Objects.requireNonNullElse(block.group(5), "")))
                    .toList());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Returns the code of all blocks in a language. */
    public List<String> code(String language) {
        return blocks.stream()
                .filter(block -> block.language().equals(language))
                .map(Block::code)
                .toList();
    }

    /** Returns the code of the only shell block with this text. */
    public String commands(String text) {
        return code("sh", text);
    }

    /** Returns the code of the only block in a language with this text. */
    public String code(String language, String text) {
        List<String> found =
                code(language).stream().filter(code -> code.contains(text)).toList();
        assertThat(found).as("blocks with " + text).hasSize(1);
        return found.get(0);
    }
}
