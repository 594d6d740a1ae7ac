package io.reprise.broker.engine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.format.FormatLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Everything that is stored or sent at a released format level must be what the brokers of that release read. */
class ReleasedFormatsTest {
    /** The file of a level holds the lines that differ from the level below. */
    @ParameterizedTest
    @EnumSource(names = {"ONE", "TWO", "THREE", "FOUR", "FIVE", "SIX"})
    void theFormatsOfAReleasedLevelAreUnchanged(FormatLevel level) throws Exception {
        Path baseline = Path.of("src/test/resources/format-level-" + level.number() + ".txt");
        Set<String> current = describe(level);
        if (level != FormatLevel.OLDEST) {
            current.removeAll(describe(FormatLevel.numbered(level.number() - 1)));
        }
        Path written = Files.write(Path.of("target").resolve(baseline.getFileName()), current);
        List<String> released = Files.readAllLines(baseline);

        Stream<String> missing =
                released.stream().filter(line -> !current.contains(line)).map(line -> "\nreleased: " + line);
        Stream<String> added =
                current.stream().filter(line -> !released.contains(line)).map(line -> "\nnow:      " + line);

        assertThat(Stream.concat(missing, added))
                .as(
                        "Declare a new format with @SinceLevel(%d); see CONTRIBUTING.md. Only if the bytes are unchanged, copy the line from %s to %s",
                        FormatLevel.LATEST.number(), written, baseline)
                .isEmpty();
    }

    @Test
    void aWriteCountsUnlessItsMethodDeclaresAHigherLevel() {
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

        assertThat(WrittenFormats.describe("A", source.formatted(""), FormatLevel.ONE))
                .containsExactly("bytes A: Long NAME.write Byte(7)");
        assertThat(WrittenFormats.describe("A", source.formatted("@SinceLevel(2)"), FormatLevel.TWO))
                .containsExactly("bytes A: Long NAME.write Byte(7)");
        assertThat(WrittenFormats.describe("A", source.formatted("@SinceLevel(3)"), FormatLevel.TWO))
                .containsExactly("bytes A: NAME.write Byte(7)");
    }

    private static Set<String> describe(FormatLevel level) throws Exception {
        Set<String> lines = new TreeSet<>(DeclaredFormats.describe(level));
        lines.addAll(WrittenFormats.describe(level));
        return lines;
    }
}
