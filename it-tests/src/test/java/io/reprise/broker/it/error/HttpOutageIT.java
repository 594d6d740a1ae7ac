package io.reprise.broker.it.error;

import static io.reprise.broker.it.fixture.Api.depth;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.fixture.DedicatedServer;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.SuiteUsers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the responses during a database outage, and that the broker recovers by itself. Only this suite's server has MicroProfile Health. */
@Tag("system")
class HttpOutageIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final DedicatedServer dedicated =
            DedicatedServer.start("http-outage", ServerConfiguration.reprise().withMicroProfileHealth());
    private final MicroProfileHealth health = new MicroProfileHealth(dedicated);

    @AfterEach
    void stop() {
        dedicated.close();
    }

    @Test
    void outageCausesTemporaryErrorsAndBrokerRecoversAfterwards() throws Exception {
        health.assertUp();
        api().json("PUT", Api.QUEUES + "/outage", "{'ingressEnabled':true,'egressEnabled':true}");
        api().post("rest/v1/default/QUEUE/outage", "before");

        dedicated.database().kill();
        List<CompletableFuture<ApiResponse>> sendsDuringOutage = IntStream.range(0, 4)
                .mapToObj(
                        i -> CompletableFuture.supplyAsync(() -> api().post("rest/v1/default/QUEUE/outage", "during")))
                .toList();
        await("readiness to say so")
                .atMost(TIMEOUT)
                .until(() -> api().get("health/ready").status() == 503);
        Cli onCall = new Cli()
                .with("REPRISE_URL", dedicated.server().httpUri().toString())
                .with("REPRISE_USER", SuiteUsers.SUPPORT.name())
                .with("REPRISE_PASSWORD", SuiteUsers.SUPPORT.password());
        await("the status to say so")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(onCall.run("status").out())
                        .containsPattern("outage +unavailable")
                        .containsPattern("database-away\\s+Severity: +critical"));
        health.assertDatabaseDown();
        ApiResponse liveness = api().anonymous().get("health/live");
        ApiResponse change = api().json("PUT", Api.QUEUES + "/impossible", "{}");
        dedicated.database().start();
        dedicated.awaitReady();
        health.assertUp();
        List<ApiResponse> responses =
                sendsDuringOutage.stream().map(CompletableFuture::join).toList();
        ApiResponse after = api().post("rest/v1/default/QUEUE/outage", "after");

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
        long depth = api().get("SEMP/v2/monitor/msgVpns/default/queues/outage")
                .data()
                .getInt("spooledMsgCount");
        assertThat(depth).isBetween(2 + stored, 2 + stored + unknown);

        dedicated.server().management().undeploy(BrokerEar.NAME);
        health.assertAbsent();
    }

    private Api api() {
        return dedicated.api();
    }
}
