package io.reprise.broker.web.error;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the HTTP response for every error code, by injecting it at the SPI. {@code ErrorsOverHttpIT} uses a real server
 * for the errors that a request alone can cause.
 */
class CatalogueOverHttpTest {
    private static final String TEXT = "what failed: its value; allowed: others";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @ParameterizedTest
    @EnumSource(ErrorCode.class)
    void managementPathsReturnASempError(ErrorCode code) {
        server.spy().intercept(VpnEndpoints.class, "createEndpoint", call -> {
            throw new BrokerException(code, TEXT);
        });

        TestResponse answer =
                server.as("admin").json("POST", "SEMP/v2/config/msgVpns/default/queues", "{'queueName':'r'}");

        assertThat(answer.status()).isEqualTo(code.sempHttpStatus());
        assertThat(answer.sempError()).isEqualTo(code.semp().code() + " " + code.semp());
        assertThat(answer.sempDescription()).isEqualTo(TEXT);
        assertRetryAfter(answer, code, code.sempHttpStatus());
    }

    @ParameterizedTest
    @EnumSource(ErrorCode.class)
    void otherPathsReturnAProblemDocument(ErrorCode code) {
        server.engine().failCommits(new CommitOutcome.Rejected(code, TEXT));

        TestResponse answer = server.as("client").post("rest/v1/default/TOPIC/a", "x");

        assertThat(answer.status()).isEqualTo(code.httpStatus());
        assertThat(answer.header("Content-Type")).startsWith("application/problem+json");
        assertThat(answer.json().getString("type")).isEqualTo("urn:reprise:error:" + code.slug());
        assertThat(answer.json().getString("title")).isEqualTo(code.text());
        assertThat(answer.json().getString("detail")).isEqualTo(TEXT);
        assertThat(answer.json().getInt("status")).isEqualTo(code.httpStatus());
        assertThat(answer.json().getBoolean("retryable")).isEqualTo(code.retryable());
        assertRetryAfter(answer, code, code.httpStatus());
    }

    private static void assertRetryAfter(TestResponse answer, ErrorCode code, int status) {
        assertThat(answer.header("Retry-After").isEmpty()).isEqualTo(!(code.retryable() && status == 503));
    }
}
