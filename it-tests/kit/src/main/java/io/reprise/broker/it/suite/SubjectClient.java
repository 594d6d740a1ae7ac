package io.reprise.broker.it.suite;

import io.reprise.broker.model.json.StrictJson;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;

/**
 * A test client for the subjects (topics) of a running broker's {@code default} VPN: their snapshots (last retained messages) and streams.
 * A rejected request throws an {@link IllegalStateException} with the response. See docs/live-http.md. Thread-safe.
 */
public final class SubjectClient {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI root;
    private final String authorization;

    /**
     * Creates a client without sending a request.
     *
     * @param server the server's base URI, {@code http://host:port}
     * @param user a user with the role {@code reprise-client}
     * @param password the user's password
     */
    public SubjectClient(URI server, String user, String password) {
        this.root = server.resolve("/reprise/rest/");
        this.authorization =
                "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** Publishes a text that becomes the subject's snapshot; returns when it is stored durably. */
    public void publish(String subject, String text) {
        exchange("POST", "produce?subject=" + urlEncode(subject), BodyPublishers.ofString(text));
    }

    /**
     * Publishes a text as a direct message ({@code standard} QoS). Returns when the broker has received it; a crash may
     * lose it.
     */
    public void publishStandard(String subject, String text) {
        exchange("POST", "produce?qos=standard&subject=" + urlEncode(subject), BodyPublishers.ofString(text));
    }

    /** Returns the content of the subject's snapshot, or empty if there is none. */
    public Optional<String> snapshot(String subject) {
        JsonObject body = exchange("GET", "consume?subject=" + urlEncode(subject), BodyPublishers.noBody());
        return body.getJsonArray("messages").getValuesAs(JsonObject.class).stream()
                .map(message -> message.getString("content"))
                .findFirst();
    }

    /** Opens a live stream of the subjects that match a filter. */
    public LiveStream stream(String filter) {
        return LiveStream.open(root.resolve("subscribe?subject=" + urlEncode(filter)), authorization);
    }

    /** As {@link #stream}, with {@code mirror=true}: the stream also has the events {@code RESET}, {@code DELETED} and {@code ALIVE}. */
    public LiveStream mirror(String filter) {
        return LiveStream.open(root.resolve("subscribe?mirror=true&subject=" + urlEncode(filter)), authorization);
    }

    /** Deletes the subject's snapshot, and returns whether it had one. */
    public boolean deleteSnapshot(String subject) {
        return exchange("DELETE", "snapshot?subject=" + urlEncode(subject), BodyPublishers.noBody())
                .getBoolean("deleted");
    }

    private JsonObject exchange(String method, String path, BodyPublisher body) {
        HttpRequest request = HttpRequest.newBuilder(root.resolve(path))
                .timeout(REQUEST_TIMEOUT)
                .header("Authorization", authorization)
                .method(method, body)
                .build();
        try {
            HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IllegalStateException(
                        path + " was answered " + response.statusCode() + ": " + response.body());
            }
            return StrictJson.parseTrusted(response.body());
        } catch (IOException failure) {
            throw new UncheckedIOException(method + " " + request.uri() + ": " + failure, failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted in " + method + " " + request.uri(), interrupted);
        }
    }

    private static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
