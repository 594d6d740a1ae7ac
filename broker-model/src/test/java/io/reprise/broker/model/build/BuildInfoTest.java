package io.reprise.broker.model.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildInfoTest {
    @ParameterizedTest
    @CsvSource({"1.0.0, 1, 0", "2.13.4-SNAPSHOT, 2, 13", "unknown, 0, 0"})
    void splitsTheVersion(String version, int major, int minor) {
        assertThat(new BuildInfo(version, ""))
                .returns(major, BuildInfo::majorVersion)
                .returns(minor, BuildInfo::minorVersion);
    }

    @ParameterizedTest
    @CsvSource({
        "${reprise.commit}, 0123456789abcdef, 0123456789ab",
        "ccccccc, bbbbbbb, ccccccc",
        "${reprise.commit}, '', unknown"
    })
    void takesTheFirstCommitThatIsKnown(String given, String checkout, String expected) {
        Properties values = new Properties();
        values.setProperty("version", "1.2");
        values.setProperty("commit.given", given);
        values.setProperty("commit.checkout", checkout);

        assertThat(BuildInfo.of(values).describe()).isEqualTo("1.2 (commit " + expected + ")");
    }
}
