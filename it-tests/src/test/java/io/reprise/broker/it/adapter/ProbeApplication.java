package io.reprise.broker.it.adapter;

import io.reprise.broker.it.adapter.probe.CommandServlet;
import io.reprise.broker.it.adapter.probe.MessageInstructions;
import io.reprise.broker.it.adapter.probe.ProbeLog;
import io.reprise.broker.it.adapter.probe.ProbeServlet;
import io.reprise.broker.it.adapter.probe.TestCallback;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.suite.SharedBroker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** A web application of probe beans. Builds and deploys its archive, and reads the lines that its beans recorded. */
final class ProbeApplication {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final HttpClient http = HttpClient.newHttpClient();
    private final Supplier<ServerManagement> management;
    private final URI server;
    private final String name;

    ProbeApplication(Supplier<ServerManagement> management, URI server, String name) {
        this.management = management;
        this.server = server;
        this.name = name;
    }

    /** Returns an application on the shared server. */
    static ProbeApplication shared(String name) {
        return new ProbeApplication(SharedBroker::management, SharedBroker.httpUri(), name);
    }

    /** Builds {@code <name>.war} from the given classes and the classes that all probes need. */
    WebArchive archive(Class<?>... classes) {
        return ShrinkWrap.create(WebArchive.class, name + ".war")
                .addClasses(
                        CommandServlet.class,
                        TestCallback.class,
                        MessageInstructions.class,
                        ProbeServlet.class,
                        ProbeLog.class)
                .addClasses(classes);
    }

    ProbeApplication deploy(WebArchive archive) {
        management.get().deploy(archive);
        return this;
    }

    ProbeApplication deploy(Class<?>... classes) {
        return deploy(archive(classes));
    }

    void undeploy() {
        management.get().undeploy(name + ".war");
    }

    /** Returns the lines recorded so far, in order. */
    List<String> recorded() {
        String text = call("GET", "seen").body();
        return text.isEmpty() ? List.of() : Arrays.asList(text.split("\n", -1));
    }

    List<String> recorded(Predicate<String> filter) {
        return recorded().stream().filter(filter).toList();
    }

    /** Waits until a bean has recorded at least the given number of lines, and returns all its lines. */
    List<String> awaitRecorded(String bean, int lines) {
        Predicate<String> fromBean = line -> line.startsWith(bean + " ");
        Awaitility.await(lines + " lines of " + bean)
                .atMost(TIMEOUT)
                .pollInterval(POLL_INTERVAL)
                .until(() -> recorded(fromBean).size() >= lines);
        return recorded(fromBean);
    }

    /** Waits until the given line has been recorded. */
    void awaitRecorded(String line) {
        Awaitility.await(line)
                .atMost(TIMEOUT)
                .pollInterval(POLL_INTERVAL)
                .until(() -> recorded().contains(line));
    }

    void clearRecords() {
        call("DELETE", "seen");
    }

    void openGate(String gate) {
        call("POST", "seen?gate=" + gate);
    }

    /** Calls a servlet of the application and returns the response body. The status must be 200. */
    String get(String path) {
        return call("GET", path).body();
    }

    HttpResponse<String> call(String method, String path) {
        URI uri = server.resolve("/" + name + "/" + path);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .timeout(TIMEOUT)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IllegalStateException(
                        method + " " + uri + ": " + response.statusCode() + " " + response.body());
            }
            return response;
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + uri, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
