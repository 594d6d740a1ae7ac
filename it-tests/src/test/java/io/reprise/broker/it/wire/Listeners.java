package io.reprise.broker.it.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SuiteUsers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/** Finds a server's listeners, which tests open on free ports. */
public final class Listeners {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Listeners() {}

    /** The system properties that open a listener, such as {@code amqp} or {@code mqtts}, on a free port. */
    public static Map<String, String> onFreePort(String scheme) {
        return Map.of("reprise.wire." + scheme + ".enabled", "true", "reprise.wire." + scheme + ".port", "0");
    }

    /** Waits for a listener of the shared server. */
    public static URI uri(String scheme) {
        return SharedBroker.client().awaitListener(scheme, Duration.ofMinutes(1));
    }

    /** Returns Artemis's client for the shared server's HTTP port. Close it after use. */
    public static ActiveMQConnectionFactory core() {
        return new ActiveMQConnectionFactory(
                "tcp://" + uri("core").getAuthority() + "?httpUpgradeEnabled=true&useEpoll=false");
    }

    /** Calls the shared server's HTTP API and returns the body of a successful response. */
    static String http(String method, String path) throws IOException, InterruptedException {
        String credentials =
                Base64.getEncoder().encodeToString(("admin:" + SuiteUsers.password("admin")).getBytes(UTF_8));
        HttpRequest request = HttpRequest.newBuilder(SharedBroker.httpUri().resolve("/reprise/" + path))
                .headers("Authorization", "Basic " + credentials, "Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(method.equals("GET") ? "" : "{}"))
                .build();
        HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }
}
