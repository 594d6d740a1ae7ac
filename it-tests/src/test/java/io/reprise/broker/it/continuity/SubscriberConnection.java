package io.reprise.broker.it.continuity;

import io.reprise.broker.it.suite.LiveStream;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;

/** A live subscriber's connection for one filter, over server-sent events or a WebSocket. One thread reads it. */
interface SubscriberConnection extends AutoCloseable {
    /**
     * A status or message received on the connection.
     *
     * @param status the status name; empty for a message
     * @param message the message; an empty object for a status
     * @param position the position from which to resume after this event; empty if it has none
     */
    record SubscriberEvent(String status, JsonObject message, String position) {
        static final SubscriberEvent END = new SubscriberEvent("END", JsonObject.EMPTY_JSON_OBJECT, "");
    }

    SubscriberEvent next() throws InterruptedException;

    @Override
    void close();

    /**
     * Connects with server-sent events.
     *
     * @param position the position from which to resume; empty to start a new subscription
     */
    static SubscriberConnection events(URI root, String authorization, String filter, String position) {
        URI address = root.resolve("subscribe?subject=" + URLEncoder.encode(filter, StandardCharsets.UTF_8));
        LiveStream stream = position.isEmpty()
                ? LiveStream.open(address, authorization)
                : LiveStream.open(address, authorization, "Last-Event-ID", position);
        return new SubscriberConnection() {
            @Override
            public SubscriberEvent next() throws InterruptedException {
                LiveStream.Event event = stream.next();
                if (event.name().equals("end of the stream")) {
                    return SubscriberEvent.END;
                }
                JsonObject data = event.json();
                return new SubscriberEvent(data.containsKey("subject") ? "" : event.name(), data, event.id());
            }

            @Override
            public void close() {
                stream.close();
            }
        };
    }

    /** Like {@link #events}, but connects with a WebSocket. */
    static SubscriberConnection socket(URI root, String authorization, String filter, String position) {
        return Socket.open(root, authorization, filter, position);
    }

    /** Queues the frames of a WebSocket in order. */
    final class Socket implements SubscriberConnection, WebSocket.Listener {
        private static final HttpClient HTTP = HttpClient.newHttpClient();

        private final BlockingQueue<SubscriberEvent> received = new LinkedBlockingQueue<>();
        private final StringBuilder partialFrame = new StringBuilder();
        private final CompletableFuture<WebSocket> socket = new CompletableFuture<>();

        private static Socket open(URI root, String authorization, String filter, String position) {
            Socket connection = new Socket();
            URI address = URI.create(root.resolve("ws").toString().replaceFirst("^http", "ws"));
            WebSocket opened = HTTP.newWebSocketBuilder()
                    .header("Authorization", authorization)
                    .buildAsync(address, connection)
                    .join();
            connection.socket.complete(opened);
            var subscribe = Json.createObjectBuilder().add("type", "subscribe").add("subject", filter);
            if (!position.isEmpty()) {
                subscribe.add("position", position);
            }
            opened.sendText(subscribe.build().toString(), true).join();
            return connection;
        }

        @Override
        public CompletionStage<?> onText(WebSocket webSocket, CharSequence data, boolean last) {
            partialFrame.append(data);
            if (last) {
                JsonObject frame = Json.createReader(new StringReader(partialFrame.toString()))
                        .readObject();
                partialFrame.setLength(0);
                String status = frame.getString("type").equals("status") ? frame.getString("status") : "";
                received.add(new SubscriberEvent(status, frame, frame.getString("position", "")));
            }
            webSocket.request(1);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletionStage<?> onClose(WebSocket webSocket, int code, String reason) {
            received.add(SubscriberEvent.END);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void onError(WebSocket webSocket, Throwable failure) {
            received.add(SubscriberEvent.END);
        }

        @Override
        public SubscriberEvent next() throws InterruptedException {
            return received.take();
        }

        @Override
        public void close() {
            socket.join().abort();
        }
    }
}
