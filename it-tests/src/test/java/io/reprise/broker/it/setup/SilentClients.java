package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Clients of the {@link ShippedServer} that only listen, each on its own connection. */
final class SilentClients {
    private static final String TEXT = "after the silence";

    private SilentClients() {}

    /** Checks that long polls last for the whole time, and that event streams and a WebSocket deliver afterwards. */
    static void outlast(Duration silence) {
        CompletableFuture<Boolean> socket = listenOnWebSocket();
        List<HttpResponse<Stream<String>>> streams = new ArrayList<>();
        List<CompletableFuture<HttpResponse<String>>> polls = new ArrayList<>();
        for (Version version : Version.values()) {
            streams.add(connect(version)
                    .sendAsync(request("rest/subscribe?subject=/silent").build(), BodyHandlers.ofLines())
                    .join());
            polls.add(poll(connect(version), "silent-" + version.ordinal(), silence));
        }

        assertThat(polls).map(poll -> poll.join().statusCode()).containsOnly(200);
        assertThat(polls).map(poll -> poll.join().version()).containsExactly(Version.values());
        post(connect(Version.HTTP_1_1), "rest/produce?subject=/silent", '"' + TEXT + '"')
                .join();

        assertThat(streams).map(HttpResponse::version).containsExactly(Version.values());
        assertThat(streams).allMatch(stream -> stream.body().anyMatch(line -> line.contains(TEXT)));
        assertThat(socket.join()).as("the WebSocket received the message").isTrue();
    }

    private static CompletableFuture<HttpResponse<String>> poll(HttpClient client, String queue, Duration wait) {
        post(
                        client,
                        "SEMP/v2/config/msgVpns/default/queues",
                        "{\"queueName\":\"" + queue + "\",\"egressEnabled\":true}")
                .join();
        String consumers = "rest/v1/default/QUEUE/" + queue + "/consumers";
        String id = Json.createReader(
                        new StringReader(post(client, consumers, "{}").join().body()))
                .readObject()
                .getString("consumerId");
        return post(client, consumers + "/" + id + "/messages", "{\"wait\":\"" + wait + "\"}");
    }

    private static CompletableFuture<Boolean> listenOnWebSocket() {
        CompletableFuture<Boolean> received = new CompletableFuture<>();
        WebSocket.Listener listener = new WebSocket.Listener() {
            @Override
            public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
                if (data.toString().contains(TEXT)) {
                    received.complete(true);
                }
                socket.request(1);
                return null;
            }

            @Override
            public @Nullable CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
                received.complete(false);
                return null;
            }

            @Override
            public void onError(WebSocket socket, Throwable failure) {
                received.completeExceptionally(failure);
            }
        };
        HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .header("Authorization", Installation.AUTHORIZATION)
                .buildAsync(URI.create("ws://" + ShippedServer.HTTP_URI.getAuthority() + "/reprise/rest/ws"), listener)
                .thenCompose(socket -> socket.sendText("{\"type\":\"subscribe\",\"subject\":\"/silent\"}", true))
                .join();
        return received;
    }

    /** The first request upgrades the connection to HTTP/2. */
    private static HttpClient connect(Version version) {
        HttpClient client = HttpClient.newBuilder().version(version).build();
        client.sendAsync(request("health").build(), BodyHandlers.discarding()).join();
        return client;
    }

    private static CompletableFuture<HttpResponse<String>> post(HttpClient client, String path, String json) {
        HttpRequest request = request(path)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json))
                .build();
        return client.sendAsync(request, BodyHandlers.ofString());
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(ShippedServer.HTTP_URI.resolve("/reprise/" + path))
                .header("Authorization", Installation.AUTHORIZATION);
    }
}
