package io.reprise.broker.it.portable;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Keeps the manual's list of differences from Artemis in step with the recorded ones. */
class ComparisonTest {
    @Test
    void theManualHasOneRowForEachKindOfDifference() throws IOException {
        List<String> rows = Files.readAllLines(Path.of("../docs/artemis.md")).stream()
                .dropWhile(line -> !line.startsWith("|---"))
                .skip(1)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> line.substring(2, line.indexOf(" |")))
                .toList();

        assertThat(rows).containsExactlyInAnyOrderElementsOf(Comparison.differences());
    }
}
