package io.reprise.broker.it.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** An HTTP client for the demonstration's applications, which stream their responses line by line. */
final class DemonstrationClient {

    /** Over HTTP/2, WildFly's read time-out would end a response that takes more than 90 s. */
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final URI server;

    DemonstrationClient(URI server) {
        this.server = server;
    }

    /** Passes each response line to the consumer as it arrives, except the last, which it returns ("" if none). */
    String call(String method, String path, Consumer<String> lineConsumer) {
        HttpRequest request = HttpRequest.newBuilder(server.resolve(path))
                .method(method, BodyPublishers.noBody())
                .build();
        try {
            HttpResponse<Stream<String>> response = http.send(request, BodyHandlers.ofLines());
            if (response.statusCode() != 200) {
                throw new IllegalStateException(method + " " + path + " returned HTTP " + response.statusCode());
            }
            try (Stream<String> lines = response.body()) {
                return forwardAllButLast(lines.iterator(), lineConsumer);
            }
        } catch (IOException | UncheckedIOException failure) {
            throw new IllegalStateException(method + " " + path + " did not complete", failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The demonstration was interrupted", interrupted);
        }
    }

    private static String forwardAllButLast(Iterator<String> lines, Consumer<String> lineConsumer) {
        String last = "";
        for (boolean first = true; lines.hasNext(); first = false) {
            if (!first) {
                lineConsumer.accept(last);
            }
            last = lines.next();
        }
        return last;
    }
}
