package io.reprise.broker.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.FieldSource;

/** Programs written against an earlier release keep working: its APIs may grow, but nothing may disappear from them. */
@ParameterizedClass
@FieldSource("io.reprise.broker.it.release.Baseline#RELEASES")
class ReleasedApiTest {
    private final String release;

    ReleasedApiTest(String release) {
        this.release = release;
    }

    @Test
    void everyOperationAndFieldOfEarlierReleasesIsInTheOpenApiDocument() throws IOException {
        assertThat(missing(Baseline.HTTP_API, HttpApi.describe(openApi()))).isEmpty();
    }

    @Test
    void aRemovedFieldAndARemovedOperationAreDetected() throws IOException {
        JsonNode document = openApi();
        document.withObject("/components/schemas/StartReplay/properties").remove("dryRun");
        document.withObject("/paths").remove("/SEMP/v2/config/msgVpns");

        assertThat(missing(Baseline.HTTP_API, HttpApi.describe(document)))
                .contains("doMsgVpnQueueStartReplay request application/json $.dryRun: boolean")
                .anyMatch(line -> line.endsWith(" post /SEMP/v2/config/msgVpns"));
    }

    @Test
    void everyJavaSignatureOfEarlierReleasesExists() throws IOException {
        assertThat(missing(Baseline.JAVA_API, JavaApi.describe()))
                .filteredOn(line -> !line.contains(JavaApi.MUST_IMPLEMENT))
                .isEmpty();
    }

    @Test
    void noInterfaceOfAnEarlierReleaseHasANewAbstractMethod() throws IOException {
        Set<String> released = Set.copyOf(Baseline.JAVA_API.lines(release));

        assertThat(JavaApi.describe())
                .filteredOn(line -> line.contains(JavaApi.MUST_IMPLEMENT) && !released.contains(line))
                .noneMatch(line -> released.contains(line.substring(0, line.indexOf(' ')) + " extensible"));
    }

    @Test
    void noPublicTypeExposesTheSpiOrAnAdapter() {
        assertThat(JavaApi.describe())
                .isNotEmpty()
                .noneMatch(line -> line.contains(".model.spi.") || line.contains(".model.compat."));
    }

    private List<String> missing(Baseline baseline, Set<String> current) throws IOException {
        List<String> released = baseline.lines(release);
        assertThat(released).isNotEmpty();
        return released.stream().filter(line -> !current.contains(line)).toList();
    }

    /** The tests of broker-web keep this file equal to the document that the server returns. */
    private static JsonNode openApi() throws IOException {
        return new ObjectMapper().readTree(Path.of("..", "docs", "openapi.json").toFile());
    }
}
