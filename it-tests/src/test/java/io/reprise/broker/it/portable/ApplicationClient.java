package io.reprise.broker.it.portable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.setup.ShippedServer;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;

/** Calls one scenario servlet on this JVM's {@link ShippedServer}. */
public final class ApplicationClient {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String path;

    public ApplicationClient(String path) {
        this.path = path;
    }

    /** Runs the scenario and returns the lines that it printed. */
    public List<String> run(String text) throws IOException, InterruptedException {
        return call("POST", "?text=" + text);
    }

    /** Waits until the received texts that start with the prefix are exactly those with the given suffixes. */
    public void awaitReceived(String prefix, String... suffixes) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(call("GET", ""))
                        .filteredOn(text -> text.startsWith(prefix))
                        .map(text -> text.substring(prefix.length()).strip())
                        .containsExactlyInAnyOrder(suffixes));
    }

    private List<String> call(String method, String query) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(ShippedServer.HTTP_URI.resolve(path + query))
                        .method(method, BodyPublishers.noBody())
                        .build(),
                BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(200);
        return response.body().lines().toList();
    }
}
