package io.reprise.broker.web.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ThreadFailures;
import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HealthTest {
    @RegisterExtension
    final HttpServer server = new HttpServer();

    @Test
    void livenessIsUpWithoutCredentialsOrABroker() {
        server.makeBrokerUnavailable();

        TestResponse answer = server.as("").call("", "GET", "health/live", BodyPublishers.noBody());

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.text()).isEqualTo("{\"status\":\"UP\",\"checks\":[]}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"health", "health/ready"})
    void isReadyWhenEveryComponentIsUp(String path) {
        TestResponse answer = server.as("client").get(path);

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.json().getString("status")).isEqualTo("UP");
        assertThat(answer.text())
                .contains("{\"name\":\"adapter\",\"status\":\"UP\",\"data\":{\"detail\":\"works\"}}")
                .contains("\"database\"")
                .contains("\"committer.default\"");
    }

    @Test
    void isNotReadyWhenAComponentIsDown() {
        server.broker().reportHealth(new HealthCheck("database", false, "connection refused"));

        TestResponse answer = server.as("monitor").get("health/ready");

        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.json().getString("status")).isEqualTo("DOWN");
        assertThat(answer.text())
                .contains("{\"name\":\"database\",\"status\":\"DOWN\",\"data\":{\"detail\":\"connection refused\"}}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"adapter", "database", "committer.default"})
    void isNotReadyWhenAComponentNeverStarted(String part) {
        server.engine().hideHealth(part);

        TestResponse answer = server.as("monitor").get("health/ready");

        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.text()).contains("{\"name\":\"" + part + "\",\"status\":\"DOWN\"");
    }

    @ParameterizedTest
    @CsvSource({"true, 200", "false, 503"})
    void misconfiguredBeanFailsServerReadinessOnlyIfItsVpnIsServed(boolean vpnDown, int status) {
        server.spy()
                .intercept(
                        BrokerSpi.class,
                        "health",
                        call -> List.of(
                                new HealthCheck("database", true, ""),
                                new HealthCheck("adapter", false, "cannot bind", Set.of("other")),
                                new HealthCheck("committer.default", true, "", Set.of("default")),
                                new HealthCheck("committer.other", !vpnDown, "", Set.of("other"))));

        assertThat(server.as("monitor").get("health/ready").status()).isEqualTo(status);
        assertThat(server.as("monitor").get("health/ready/default").status()).isEqualTo(200);
        assertThat(server.as("monitor").get("health/ready/other").status()).isEqualTo(503);
    }

    @Test
    void waitingBeanFailsOnlyTheStrictCheck() {
        server.broker().reportHealth(new HealthCheck("adapter", false, "paused", Set.of(), false));

        assertThat(server.as("monitor").get("health/ready").status()).isEqualTo(200);
        assertThat(server.as("monitor").get("health/ready/default").status()).isEqualTo(200);
        assertThat(server.as("monitor").get("health/ready/missing").status()).isEqualTo(404);
        assertThat(server.as("monitor").get("health").status()).isEqualTo(503);
    }

    @Test
    void livenessIsDownOnceABrokerThreadFailsPermanently() {
        ThreadFailures.of(server.broker()).lost("A thread of VPN 'secret'", null);

        TestResponse answer = server.as("").call("", "GET", "health/live", BodyPublishers.noBody());

        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.text()).contains("threads").doesNotContain("secret");
        assertThat(server.as("monitor").get("health/ready").status()).isEqualTo(503);
    }

    @Test
    void isNotReadyWithoutABroker() {
        server.makeBrokerUnavailable();

        TestResponse answer = server.as("monitor").get("health/ready");

        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.text()).contains("not running");
    }

    @Test
    void writesMetricsForPrometheus() {
        TestResponse answer = server.as("monitor").get("metrics");

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.header("Content-Type")).isEqualTo("text/plain;version=0.0.4;charset=utf-8");
        assertThat(answer.text()).contains("# TYPE reprise_", "vpn=\"default\"", "vpn=\"other\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"details=all&cluster=east", "details=none", "details=many"})
    void aScrapeHasAllSeriesWhateverItsParameters(String query) {
        assertThat(server.as("monitor").get("metrics?" + query).text())
                .contains("reprise_endpoint_delivering_messages");
    }

    @Test
    void internalErrorReturnsAnIncidentIdInsteadOfItsCause() {
        server.spy().intercept(BrokerSpi.class, "writeMetrics", call -> {
            throw new IllegalStateException("secret of the inside");
        });

        TestResponse answer = server.as("monitor").get("metrics");

        assertThat(answer.status()).isEqualTo(500);
        assertThat(answer.header("Content-Type")).isEqualTo("application/problem+json");
        assertThat(answer.text()).contains("incident").doesNotContain("secret").doesNotContain("Exception");
    }
}
