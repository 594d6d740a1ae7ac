package io.reprise.broker.it.access;

import static io.reprise.broker.it.fixture.Api.as;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.fixture.ManagementSuite;
import java.util.List;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests authentication, health and metrics against the server's own security domain. {@link AccessTableIT} tests each
 * operation with each role.
 */
@RunAsClient
class HttpAccessIT extends ManagementSuite {
    @ParameterizedTest
    @CsvSource({
        "GET, SEMP/v2/config/msgVpns",
        "DELETE, SEMP/v2/config/msgVpns/default/queues/door",
        "POST, rest/v1/default/TOPIC/a",
        "POST, rest/produce?subject=/a",
        "GET, rest/subscribe?subject=/a",
        "GET, rest/subscribe?subject=/a&token=t",
        "GET, rest/ws",
        "GET, rest/ws?token=t",
        "GET, metrics",
        "GET, health",
        "GET, health/ready",
        "GET, health/live/..%2Fready",
        "GET, no/such/path",
        "GET, error-page",
        "OPTIONS, SEMP/v2/config/msgVpns",
        "TRACE, metrics",
        "PROPFIND, metrics"
    })
    void everyPathExceptLivenessRequiresAuthentication(String method, String path) {
        for (String credentials : List.of("", "nobody:guess")) {
            ApiResponse response = Api.withCredentials(credentials).json(method, path, "");

            assertThat(response.status()).as(credentials + response.text()).isIn(401, 405);
            assertThat(response.text()).doesNotContain("Exception", "org.", "UT0");
            if (response.status() == 401) {
                assertThat(response.header("WWW-Authenticate")).isEqualTo("Basic realm=\"Reprise\"");
                assertError(response, path, "401 72 UNAUTHORIZED", "401 unauthorized");
            }
        }
    }

    /** Tries only once, because the server locks a user out for some minutes after ten wrong passwords. */
    @Test
    void wrongPasswordIsRejected() {
        ApiResponse response = Api.withCredentials("operator:guess").get("metrics");

        assertError(response, "metrics", "", "401 unauthorized");
        assertThat(as("operator").get("metrics").status()).isEqualTo(200);
    }

    @Test
    void livenessNeedsNoAuthentication() {
        assertThat(Api.withCredentials("").get("health/live").text()).isEqualTo("{\"status\":\"UP\",\"checks\":[]}");
    }

    @Test
    void healthReportsAdapterDatabaseAndCommitThreadAsUp() {
        ApiResponse response = as("monitor").get("health");

        assertThat(response.status()).as(response.text()).isEqualTo(200);
        assertThat(response.text())
                .contains("{\"name\":\"adapter\",\"status\":\"UP\"")
                .contains("{\"name\":\"database\",\"status\":\"UP\"")
                .contains("{\"name\":\"committer.default\",\"status\":\"UP\"");
    }

    @Test
    void publishedMessageAppearsInStatisticsAndMetrics() {
        Api.createQueue("counted");
        int before = publishedCount();

        as("client").post("rest/v1/default/QUEUE/counted", "x");

        assertThat(publishedCount()).isEqualTo(before + 1);
        assertThat(as("monitor").get("SEMP/v2/monitor/msgVpns/default").data().getString("state"))
                .isEqualTo("ACTIVE");
        ApiResponse metrics = as("monitor").get("metrics");
        assertThat(metrics.header("Content-Type")).isEqualTo("text/plain;version=0.0.4;charset=utf-8");
        assertThat(metrics.text())
                .contains("reprise_endpoint_messages{endpoint=\"counted\",kind=\"queue\",vpn=\"default\"} 1.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"no/such", "SEMP/v2/config/msgVpns/default/fridges", "SEMP/v3/config", "error-page"})
    void unknownPathGets404InTheErrorFormatOfItsApi(String path) {
        ApiResponse response = as("admin").get(path);

        assertThat(response.status()).isEqualTo(404);
        assertError(response, path, "404 6 NOT_FOUND", "404 not-found");
        assertThat(response.text()).doesNotContain("RESTEASY", "Exception");
    }

    @ParameterizedTest
    @CsvSource({"PUT,  SEMP/v2/action/msgVpns/default/queues/q/pause, action pause"})
    void unsupportedActionIsRejectedByName(String method, String path, String name) {
        ApiResponse response = as("admin").json(method, path, "{}");

        assertThat(response.sempError()).isEqualTo("400 14 NOT_SUPPORTED");
        assertThat(response.sempText()).contains(name);
    }

    /** There is no replay log, so an authorized caller gets {@code NOT_ALLOWED}. */
    @Test
    void clientMayStartReplayOnlyOnQueueItMayConsumeFrom() {
        Api.createQueue("mine", "'owner':'client'");
        Api.createQueue("theirs", "'owner':'somebody'");

        assertThat(startReplay("client", "mine").sempError()).isEqualTo("400 89 NOT_ALLOWED");
        assertThat(startReplay("client", "theirs").sempError()).isEqualTo("403 72 UNAUTHORIZED");
        assertThat(startReplay("operator", "theirs").sempError()).isEqualTo("400 89 NOT_ALLOWED");
        assertThat(startReplay("monitor", "mine").sempError()).isEqualTo("403 72 UNAUTHORIZED");
    }

    private static ApiResponse startReplay(String user, String queue) {
        return as(user).json("PUT", "SEMP/v2/action/msgVpns/default/queues/" + queue + "/startReplay", "{}");
    }

    private static int publishedCount() {
        return as("monitor").get("SEMP/v2/monitor/msgVpns/default").data().getInt("publishedMsgs");
    }

    private static void assertError(ApiResponse response, String path, String sempError, String problem) {
        if (path.startsWith("SEMP")) {
            assertThat(response.header("Content-Type")).startsWith("application/json");
            assertThat(response.sempError()).isEqualTo(sempError);
        } else {
            assertThat(response.header("Content-Type")).startsWith("application/problem+json");
            assertThat(response.problem()).isEqualTo(problem);
        }
    }
}
