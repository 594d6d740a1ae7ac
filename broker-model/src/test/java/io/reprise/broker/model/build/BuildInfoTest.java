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
        "${reprise.commit}, $Format:%H$, 0123456789abcdef, 0123456789ab",
        "${reprise.commit}, aaaaaaa, bbbbbbb, aaaaaaa",
        "ccccccc, aaaaaaa, bbbbbbb, ccccccc",
        "${reprise.commit}, $Format:%H$, '', unknown"
    })
    void takesTheFirstCommitThatIsKnown(String given, String archived, String checkout, String expected) {
        Properties values = new Properties();
        values.setProperty("version", "1.2");
        values.setProperty("commit.given", given);
        values.setProperty("commit.archived", archived);
        values.setProperty("commit.checkout", checkout);

        assertThat(BuildInfo.of(values).describe()).isEqualTo("1.2 (commit " + expected + ")");
    }
}
