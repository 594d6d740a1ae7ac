package io.reprise.broker.it.error;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.IndexedEar;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jboss.as.controller.client.helpers.Operations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients keep publishing while the server is suspended, loses the broker's deployment, stops and starts. */
@Tag("system")
class UnavailableServerIT {
    private static final String TOPIC = "/reprise/rest/v1/default/TOPIC/t";

    /** Enough that some request is inside the web module when it stops. */
    private static final int PUBLISHERS = 8;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Set<String> responses = ConcurrentHashMap.newKeySet();
    private volatile boolean publishing = true;

    @Test
    void everyRefusalIsA503InTheErrorFormatOfTheApi() throws Exception {
        try (WildFlyServer server = WildFlyServer.create(
                SuiteServer.settings(Path.of("target", "it", "unavailable"), TestSchema.create()))) {
            server.start();
            server.management().deploy(IndexedEar.file());
            URI uri = server.httpUri();
            awaitService(uri);
            List<CompletableFuture<Void>> publishers = Stream.generate(() ->
                            CompletableFuture.runAsync(() -> keepPublishing(uri), task -> new Thread(task).start()))
                    .limit(PUBLISHERS)
                    .toList();
            try {
                server.management().call(Operations.createOperation("suspend"));
                assertUnavailable(uri);
                server.management().call(Operations.createOperation("resume"));
                awaitService(uri);

                server.management().undeploy(BrokerEar.NAME);
                assertUnavailable(uri);
                assertThat(send(uri, "GET", "/reprise-other").statusCode()).isEqualTo(404);
                server.management().deploy(IndexedEar.file());
                awaitService(uri);

                server.stop();
                server.start();
                awaitService(uri);
            } finally {
                publishing = false;
            }
            publishers.forEach(CompletableFuture::join);
            assertThat(responses).containsExactlyInAnyOrder("stored", "503 1 application/problem+json");
        }
    }

    private void assertUnavailable(URI server) throws Exception {
        assertThat(summary(send(server, "POST", TOPIC))).isEqualTo("503 1 application/problem+json");
        assertThat(send(server, "GET", "/reprise/health/ready").body())
                .contains("\"code\":\"vpn-down\"", "\"retryable\":true");
        for (String context : List.of("/reprise", "")) {
            HttpResponse<String> response = send(server, "GET", context + "/SEMP/v2/monitor/msgVpns");
            assertThat(summary(response)).isEqualTo("503 1 application/json");
            assertThat(response.body()).contains("\"responseCode\":503");
        }
    }

    private void awaitService(URI server) {
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> summary(send(server, "POST", TOPIC)).equals("stored"));
    }

    private void keepPublishing(URI server) {
        while (publishing) {
            try {
                String response = summary(send(server, "POST", TOPIC));
                responses.add(response);
                if (!response.equals("stored")) {
                    backOff();
                }
            } catch (IOException notListening) {
                backOff();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static void backOff() {
        LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
    }

    private static String summary(HttpResponse<String> response) {
        return response.statusCode() / 100 == 2
                ? "stored"
                : response.statusCode() + " "
                        + response.headers().firstValue("Retry-After").orElse("-") + " "
                        + response.headers().firstValue("Content-Type").orElse("-");
    }

    private HttpResponse<String> send(URI server, String method, String path) throws IOException, InterruptedException {
        String login = SuiteUsers.SUITE.name() + ":" + SuiteUsers.SUITE.password();
        return http.send(
                HttpRequest.newBuilder(server.resolve(path))
                        .header(
                                "Authorization",
                                "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)))
                        .method(
                                method,
                                method.equals("GET")
                                        ? HttpRequest.BodyPublishers.noBody()
                                        : HttpRequest.BodyPublishers.ofString("x"))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
