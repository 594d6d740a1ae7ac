package io.reprise.broker.engine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.format.FormatLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Stored data stays readable, and a node sends and stores what the released nodes of its level read. */
class ReleasedFormatsTest {
    /** The golden files and the tests of each release's data cover the bytes, but do not hold every name. */
    @Test
    void everyNameThatRelease1StoredKeepsItsMeaning() throws Exception {
        assertThat(DeclaredFormats.storedNames())
                .containsAll(Files.readAllLines(Path.of("src/test/resources/stored-names-1.x.txt")));
    }

    static Stream<FormatLevel> runningLevels() {
        return Stream.of(FormatLevel.values()).filter(level -> level.allows(FormatLevel.MINIMUM));
    }

    /** A level gets its file with its first release. */
    @ParameterizedTest
    @MethodSource("runningLevels")
    void theFormatsOfAReleasedLevelAreUnchanged(FormatLevel level) throws Exception {
        Path baseline = Path.of("src/test/resources/format-level-" + level.number() + ".txt");
        Set<String> current = describe(level);
        Path written = Files.write(Path.of("target").resolve(baseline.getFileName()), current);
        assumeTrue(Files.exists(baseline) || !BuildInfo.current().version().endsWith("-SNAPSHOT"), "not released yet");
        assertThat(baseline).as("To release this level, copy %s", written).exists();
        List<String> released = Files.readAllLines(baseline);

        Stream<String> missing =
                released.stream().filter(line -> !current.contains(line)).map(line -> "\nreleased: " + line);
        Stream<String> added =
                current.stream().filter(line -> !released.contains(line)).map(line -> "\nnow:      " + line);

        assertThat(Stream.concat(missing, added))
                .as(
                        "Declare a new format with @SinceLevel(%d); see CONTRIBUTING.md. Only if the bytes are unchanged, copy the line from %s to %s",
                        level.number() + 1, written, baseline)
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

        assertThat(WrittenFormats.describe("A", source.formatted(""), FormatLevel.SEVEN))
                .containsExactly("bytes A: Long NAME.write Byte(7)");
        assertThat(WrittenFormats.describe("A", source.formatted("@SinceLevel(7)"), FormatLevel.SEVEN))
                .containsExactly("bytes A: Long NAME.write Byte(7)");
        assertThat(WrittenFormats.describe("A", source.formatted("@SinceLevel(8)"), FormatLevel.SEVEN))
                .containsExactly("bytes A: NAME.write Byte(7)");
    }

    private static Set<String> describe(FormatLevel level) throws Exception {
        Set<String> lines = new TreeSet<>(DeclaredFormats.describe(level));
        lines.addAll(WrittenFormats.describe(level));
        return lines;
    }
}
