package io.reprise.broker.it.suite;

import io.reprise.broker.model.json.StrictJson;
import jakarta.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodySubscribers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * A live subscriber that uses server-sent events, like a browser. Events are buffered in memory. One thread reads them,
 * and any thread may close the stream.
 */
public final class LiveStream implements Flow.Subscriber<String>, AutoCloseable {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static final Event END = new Event("end of the stream", "", "");

    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private final CompletableFuture<Flow.Subscription> connection = new CompletableFuture<>();
    private String name = "";
    private String id = "";
    private String data = "";

    private LiveStream() {}

    /**
     * A server-sent event.
     *
     * @param name the message type, or the status that follows the initial messages
     * @param id the event id to send back as {@code Last-Event-ID}; empty if there is none
     * @param data the message as JSON, or {@code {}} for a status
     */
    public record Event(String name, String id, String data) {
        public JsonObject json() {
            return StrictJson.parseTrusted(data);
        }

        /** Returns the type and content, such as {@code UPDATE 142}, or just the name of a status. */
        @Override
        public String toString() {
            return data.contains("\"content\"") ? name + " " + json().getString("content") : name;
        }
    }

    /**
     * Opens a stream, and returns when the server has accepted it.
     *
     * @param address the stream's URL, including the query
     * @param authorization the value of the Authorization header
     * @param headers additional headers, as alternating names and values
     * @throws IllegalStateException if the request is rejected
     */
    public static LiveStream open(URI address, String authorization, String... headers) {
        LiveStream stream = new LiveStream();
        HttpRequest.Builder request = HttpRequest.newBuilder(address).header("Authorization", authorization);
        if (headers.length > 0) {
            request.headers(headers);
        }
        HTTP.sendAsync(request.build(), info -> {
                    stream.status.complete(info.statusCode());
                    return BodySubscribers.fromLineSubscriber(stream);
                })
                .whenComplete((response, failure) -> stream.end());
        if (stream.status.join() != 200) {
            throw new IllegalStateException(address.getRawPath() + " was answered " + stream.status.join());
        }
        return stream;
    }

    private void end() {
        status.complete(0);
        events.add(END);
    }

    /** Waits for the next event and returns it. */
    public Event next() throws InterruptedException {
        return events.take();
    }

    /** Waits for {@code count} events, and returns them as strings such as {@code UPDATE 142}. */
    public List<String> next(int count) throws InterruptedException {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            texts.add(next().toString());
        }
        return texts;
    }

    /** Returns whether the server has ended the stream. Buffered events can still be read. */
    public boolean isEnded() {
        return events.contains(END);
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        connection.complete(subscription);
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(String line) {
        if (line.startsWith("event: ")) {
            name = line.substring("event: ".length());
        } else if (line.startsWith("id: ")) {
            id = line.substring("id: ".length());
        } else if (line.startsWith("data: ")) {
            data = line.substring("data: ".length());
        } else if (line.isEmpty()) {
            if (!data.isEmpty()) {
                events.add(new Event(name, id, data));
            }
            name = "";
            id = "";
            data = "";
        }
    }

    @Override
    public void onError(@Nullable Throwable failure) {
        end();
    }

    @Override
    public void onComplete() {
        end();
    }

    @Override
    public void close() {
        connection.thenAccept(Flow.Subscription::cancel);
    }
}
