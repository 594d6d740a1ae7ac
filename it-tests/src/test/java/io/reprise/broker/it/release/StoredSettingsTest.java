package io.reprise.broker.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.store.UpgradePolicy;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A new default must not change what an earlier release has stored. */
class StoredSettingsTest {
    @ParameterizedTest
    @MethodSource("io.reprise.broker.it.release.Release#all")
    void everyVpnAndEndpointKeepsItsSettings(Release release) throws IOException {
        List<String> recorded = Baseline.SETTINGS.lines(release.folder());

        try (SampleBroker broker =
                SampleBroker.on(Baseline.DATABASE.lines(release.folder()), UpgradePolicy.AUTOMATIC)) {
            assertThat(recorded).isNotEmpty().isSubsetOf(StoredSettings.describe(broker.broker()));
        }
    }
}
