package io.reprise.broker.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Dashboards, alerts and scripts keep working: a running broker and the packaged command still have every released name. */
class ReleasedNamesIT {
    private static Set<String> current = Set.of();

    @BeforeAll
    static void describeThisBuild() throws IOException, ReflectiveOperationException {
        Path checkout = Path.of("..");
        current = Recorder.names(checkout, SourceNames.inCode(checkout));
    }

    @ParameterizedTest
    @FieldSource("io.reprise.broker.it.release.Baseline#RELEASES")
    void everyReleasedNameExistsWithItsDefault(String release) throws IOException {
        assertThat(Baseline.NAMES.lines(release))
                .isNotEmpty()
                .filteredOn(line -> !current.contains(line))
                .isEmpty();
    }
}
