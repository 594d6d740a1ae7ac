package io.reprise.broker.it.crash;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;

/** Controls eight publishers in the server. Six send single messages, and two send ten per transaction. */
final class Publishers {

    private static final int COUNT = 8;
    private static final int INSERTING = 4;
    private static final int BATCH = 10;
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final URI server;
    private final String label;
    private final boolean inserting;
    private final List<CompletableFuture<HttpResponse<String>>> calls = new ArrayList<>();

    private Publishers(URI server, String label, boolean inserting) {
        this.inserting = inserting;
        this.server = server.resolve("/load/");
        this.label = label;
    }

    /**
     * Starts the publishers.
     *
     * @param label the prefix of their names, which must not be reused
     * @param lastResources whether some of their messages are written through the last-resource datasource
     */
    static Publishers start(URI server, String label, Random random, boolean lastResources) {
        return start(new Publishers(server, label, false), random, lastResources);
    }

    /** As {@link #start}, but four of the single messages' publishers also insert a row, in one XA transaction with each message. */
    static Publishers startInserting(URI server, String label, Random random, boolean lastResources) {
        return start(new Publishers(server, label, true), random, lastResources);
    }

    private static Publishers start(Publishers publishers, Random random, boolean lastResources) {
        publishers.call("on").join();
        for (int i = 0; i < COUNT; i++) {
            publishers.calls.add(publishers.call("publish?publisher=" + publishers.name(i) + "&batch="
                    + batch(publishers.name(i)) + "&seed=" + random.nextInt() + "&lastResources=" + lastResources));
        }
        return publishers;
    }

    /** Publishes numbered messages as fast as possible, and returns when all are stored. */
    static void fill(URI server, String topic, int count, int bodyBytes) {
        requireOk(new Publishers(server, topic, false)
                .call("fill?topic=" + topic + "&count=" + count + "&bytes=" + bodyBytes)
                .join());
    }

    /** Starts one transaction that blocks in its first phase. The request ends with the server. */
    static void stall(URI server, String name, SenderPosition position) {
        var unused = new Publishers(server, name, true).call("stall?publisher=" + name + "&position=" + position);
    }

    List<String> names() {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < COUNT; i++) {
            names.add(name(i));
        }
        return names;
    }

    /** Returns how many messages the named publisher sends in one transaction. */
    static int batch(String name) {
        return name.endsWith("-6") || name.endsWith("-7") ? BATCH : 1;
    }

    /** Returns the number of messages acknowledged so far. */
    long acknowledged() {
        long total = 0;
        for (String name : names()) {
            try {
                total += AckRecord.acknowledgedCount(name);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        return total;
    }

    void awaitAcknowledged(long count) {
        await(count + " messages of " + label + " acknowledged", () -> acknowledged() >= count);
    }

    /** Stops the publishers, and waits until they have finished. */
    void stop() {
        call("off").join();
        CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new)).join();
        calls.forEach(call -> requireOk(call.join()));
    }

    /** Waits, after a kill of the server, until every request has completed or failed. */
    void awaitRequestsEnded() {
        calls.forEach(call -> call.handle((response, failure) -> true)
                .orTimeout(1, TimeUnit.MINUTES)
                .join());
    }

    private String name(int index) {
        String name = label + "-" + index;
        if (!inserting || index >= INSERTING) {
            return name;
        }
        return name + (index % 2 == 0 ? LoadPublisher.INSERTS_FIRST : LoadPublisher.INSERTS_LAST);
    }

    private CompletableFuture<HttpResponse<String>> call(String path) {
        return HTTP.sendAsync(
                HttpRequest.newBuilder(server.resolve(path))
                        .POST(BodyPublishers.noBody())
                        .build(),
                BodyHandlers.ofString());
    }

    private static void requireOk(HttpResponse<String> response) {
        if (response.statusCode() != 200) {
            throw new AssertionError(response + " " + response.body());
        }
    }

    private void await(String description, BooleanSupplier condition) {
        Awaitility.await(description)
                .atMost(CrashStack.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> {
                    calls.stream()
                            .filter(CompletableFuture::isDone)
                            .findFirst()
                            .ifPresent(call -> requireOk(call.join()));
                    return condition.getAsBoolean();
                });
    }
}
