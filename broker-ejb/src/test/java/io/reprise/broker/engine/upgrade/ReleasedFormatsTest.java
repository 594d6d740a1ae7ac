package io.reprise.broker.engine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Everything that is stored or sent without {@code @SinceLevel} must be what a broker of the previous release reads. */
class ReleasedFormatsTest {

    private static final Path BASELINE = Path.of("src/test/resources/format-level-1.txt");
    private static final Path CURRENT = Path.of("target/format-level-1.txt");

    @Test
    void formatsWithoutALevelAreThoseOfThePreviousRelease() throws Exception {
        Set<String> current = new TreeSet<>(DeclaredFormats.describe());
        current.addAll(WrittenFormats.describe());
        Files.write(CURRENT, current);
        List<String> released = Files.readAllLines(BASELINE);

        Stream<String> missing =
                released.stream().filter(line -> !current.contains(line)).map(line -> "\nreleased: " + line);
        Stream<String> added =
                current.stream().filter(line -> !released.contains(line)).map(line -> "\nnow:      " + line);

        assertThat(Stream.concat(missing, added))
                .as(
                        "Declare a new format with @SinceLevel; see CONTRIBUTING.md. Only if the bytes are unchanged, copy the line from %s to %s",
                        CURRENT, BASELINE)
                .isEmpty();
    }

    @Test
    void aWriteCountsUnlessItsMethodDeclaresALevel() {
        String source = """
    static final int TAG = 7;
    %s
    void added(WireWriter out) {
        out.writeLong(id);
    }
    void released(WireWriter out) {
        NAME.at(link.formatLevel()).write(out.writeByte(TAG), name);
    }
    """;

        assertThat(WrittenFormats.describe("A", source.formatted("")))
                .containsExactly("bytes A: Long NAME.write Byte(7)");
        assertThat(WrittenFormats.describe("A", source.formatted("@SinceLevel(2)")))
                .containsExactly("bytes A: NAME.write Byte(7)");
    }
}
