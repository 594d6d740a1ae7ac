package io.reprise.broker.it.messaging;

import io.reprise.broker.it.fixture.Api;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/** A client of {@code /rest/ws}. In the frames that it sends, single quotes stand for double quotes. */
final class LiveSocket implements WebSocket.Listener, AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final BlockingQueue<JsonObject> frames = new LinkedBlockingQueue<>();
    private final StringBuilder partialFrame = new StringBuilder();
    private @Nullable WebSocket socket;

    static LiveSocket as(String user) {
        LiveSocket client = new LiveSocket();
        URI root = Api.root();
        client.socket = HTTP.newWebSocketBuilder()
                .header("Authorization", Api.as(user).authorization())
                .buildAsync(URI.create("ws://" + root.getAuthority() + root.getPath() + "rest/ws"), client)
                .join();
        return client;
    }

    void send(String frame) {
        Objects.requireNonNull(socket).sendText(frame.replace('\'', '"'), true).join();
    }

    /** Waits for the next frame other than a keep-alive, and returns its status, or the message's type and content. */
    String next() throws InterruptedException {
        JsonObject frame = frames.take();
        while (frame.getString("status", "").equals("ALIVE")) {
            frame = frames.take();
        }
        String subscription = frame.getString("subscription", frame.getString("subject", ""));
        return frame.getString("type").equals("message")
                ? frame.getString("message_type") + " " + frame.getString("content") + " of "
                        + frame.getString("subject") + " for " + subscription
                : frame.getString("status") + " " + subscription;
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket webSocket, CharSequence part, boolean last) {
        partialFrame.append(part);
        if (last) {
            frames.add(
                    Json.createReader(new StringReader(partialFrame.toString())).readObject());
            partialFrame.setLength(0);
        }
        webSocket.request(1);
        return null;
    }

    @Override
    public void close() {
        Objects.requireNonNull(socket).abort();
    }
}
