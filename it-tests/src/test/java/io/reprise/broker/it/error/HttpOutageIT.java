package io.reprise.broker.it.error;

import static io.reprise.broker.it.fixture.Api.as;
import static io.reprise.broker.it.fixture.Api.depth;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.fixture.ManagementSuite;
import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SharedDatabase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the responses during a database outage, and that the broker recovers by itself. */
@RunAsClient
@Tag("system")
class HttpOutageIT extends ManagementSuite {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @AfterEach
    void startDatabase() {
        if (!SharedDatabase.server().isRunning()) {
            SharedDatabase.server().start();
        }
    }

    @Test
    void outageCausesTemporaryErrorsAndBrokerRecoversAfterwards() {
        Api.createQueue("outage");
        as("client").post("rest/v1/default/QUEUE/outage", "before");

        SharedDatabase.server().kill();
        List<CompletableFuture<ApiResponse>> sendsDuringOutage = IntStream.range(0, 4)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> as("client").post("rest/v1/default/QUEUE/outage", "during")))
                .toList();
        await("readiness to say so")
                .atMost(TIMEOUT)
                .until(() -> as("monitor").get("health/ready").status() == 503);
        Cli onCall = new Cli("support");
        await("the status to say so")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(onCall.run("status").out())
                        .containsPattern("outage +unavailable")
                        .containsPattern("database-away\\s+Severity: +critical"));
        ApiResponse liveness = Api.withCredentials("").get("health/live");
        ApiResponse change = as("admin").json("PUT", Api.QUEUES + "/impossible", "{}");
        SharedDatabase.server().start();
        SharedBroker.client().awaitReady(TIMEOUT);
        List<ApiResponse> responses =
                sendsDuringOutage.stream().map(CompletableFuture::join).toList();
        ApiResponse after = as("client").post("rest/v1/default/QUEUE/outage", "after");

        assertThat(liveness.status()).isEqualTo(200);
        assertThat(change.status()).as(change.text()).isIn(503, 504);
        assertThat(change.sempError()).contains("NOT_ALLOWED");
        assertThat(responses)
                .allSatisfy(response ->
                        assertThat(response.status()).as(response.text()).isIn(200, 503, 504));
        assertThat(after.status()).as(after.text()).isEqualTo(200);
        long stored =
                responses.stream().filter(response -> response.status() == 200).count();
        long unknown =
                responses.stream().filter(response -> response.status() == 504).count();
        await("the condition to clear")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(onCall.run("status").out()).containsPattern("outage +no-consumer"));
        assertThat(depth("outage")).isBetween(2 + stored, 2 + stored + unknown);
    }
}
