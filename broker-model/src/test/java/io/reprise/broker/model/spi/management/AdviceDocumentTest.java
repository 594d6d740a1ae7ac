package io.reprise.broker.model.spi.management;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdviceDocumentTest {
    /** The manual's own tests check that the links lead somewhere. */
    @Test
    void theChecklistNamesEachAdviceBesideItsLink() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("../docs/production.md"));

        assertThat(EnumSet.complementOf(EnumSet.of(AdviceCode.NOT_CHECKED)))
                .allMatch(code -> lines.stream()
                        .anyMatch(line ->
                                line.contains("`" + code.slug() + "`") && line.contains("(" + code.page() + ")")));
    }
}
