package io.reprise.broker.web.live;

import io.reprise.broker.web.HttpCalls;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/** A client of {@code /rest/ws}. Single quotes in the frames that it sends stand for double quotes. */
public final class SocketClient implements WebSocket.Listener, AutoCloseable {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final BlockingQueue<String> frames = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final CompletableFuture<Integer> closed = new CompletableFuture<>();
    private final CompletableFuture<Boolean> pinged = new CompletableFuture<>();
    private final StringBuilder partialFrame = new StringBuilder();
    private @Nullable WebSocket socket;

    public static SocketClient open(HttpCalls calls, String query) {
        SocketClient client = new SocketClient();
        URI http = calls.root();
        client.socket = CLIENT.newWebSocketBuilder()
                .header("Authorization", calls.authorization())
                .buildAsync(URI.create("ws://" + http.getAuthority() + http.getPath() + "rest/ws" + query), client)
                .join();
        return client;
    }

    public void send(String frame) {
        Objects.requireNonNull(socket).sendText(frame.replace('\'', '"'), true).join();
    }

    /** Completes when the frame has been written to the socket. */
    CompletableFuture<WebSocket> startSending(String frame) {
        return Objects.requireNonNull(socket).sendText(frame.replace('\'', '"'), true);
    }

    /** Sends the start of a frame. */
    void sendPart(String part) {
        Objects.requireNonNull(socket).sendText(part, false).join();
    }

    /** Waits for the next frame that belongs to a subscription. These are kept apart from replies, which they can overtake. */
    JsonObject nextEvent() throws InterruptedException {
        return Json.createReader(new StringReader(events.take())).readObject();
    }

    /** Waits for the next reply. */
    JsonObject next() throws InterruptedException {
        return Json.createReader(new StringReader(nextText())).readObject();
    }

    /** Waits for the next reply or keep-alive. */
    String nextReplyOrKeepAlive() throws InterruptedException {
        return frames.take();
    }

    /** Waits for the next reply and returns it as text. */
    public String nextText() throws InterruptedException {
        String frame = frames.take();
        while (frame.contains("\"ALIVE\"")) {
            frame = frames.take();
        }
        return frame;
    }

    boolean wasPinged() {
        return pinged.isDone();
    }

    @Override
    public @Nullable CompletionStage<?> onPing(WebSocket from, ByteBuffer data) {
        pinged.complete(true);
        from.request(1);
        return null;
    }

    /** Waits until the socket is closed and returns the close code. */
    int closeCode() {
        return closed.join();
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
        partialFrame.append(data);
        if (last) {
            (partialFrame.indexOf("\"subscription\":") < 0 ? frames : events).add(partialFrame.toString());
            partialFrame.setLength(0);
        }
        from.request(1);
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket from, int statusCode, String reason) {
        closed.complete(statusCode);
        return null;
    }

    @Override
    public void close() {
        Objects.requireNonNull(socket).abort();
    }
}
