package io.reprise.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.reprise.broker.cli.terminal.Terminal;
import io.reprise.broker.model.build.BuildInfo;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** An HTTP server on loopback against which a test runs the command. It answers every unexpected request with 404. Register it in an instance field. */
public final class MockBroker implements AfterEachCallback {
    private final HttpServer server;
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final Map<String, String> headers = new ConcurrentHashMap<>();
    private volatile String majorVersion = Integer.toString(BuildInfo.current().majorVersion());

    public record Request(String method, URI uri, String authorization, String body) {}

    public MockBroker() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 5);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.start();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        server.stop(0);
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** @param version empty for a broker that reports none */
    public MockBroker ofMajorVersion(String version) {
        majorVersion = version;
        return this;
    }

    /** Answers the requests whose path begins like this. The longest match applies. */
    public MockBroker answer(String path, int status, Function<Request, String> body) {
        return answer(path, request -> status, body);
    }

    public MockBroker answer(String path, ToIntFunction<Request> status, Function<Request, String> body) {
        server.createContext(path, exchange -> {
            Request request = new Request(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI(),
                    String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")),
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            requests.add(request);
            byte[] bytes = body.apply(request).getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            headers.forEach(exchange.getResponseHeaders()::add);
            if (!majorVersion.isEmpty()) {
                exchange.getResponseHeaders().add(BuildInfo.MAJOR_VERSION_HEADER, majorVersion);
            }
            exchange.sendResponseHeaders(status.applyAsInt(request), bytes.length == 0 ? -1 : bytes.length);
            if (bytes.length > 0) {
                exchange.getResponseBody().write(bytes);
            }
            exchange.close();
        });
        return this;
    }

    /** Adds a header to every answer. */
    public MockBroker withHeader(String name, String value) {
        headers.put(name, value);
        return this;
    }

    /** Answers a path of the management API with this {@code data}, whose single quotes become double ones. */
    public MockBroker answerSemp(String path, String data) {
        return answer("/reprise/SEMP/v2/" + path, 200, request -> ("{'data':" + data + "}").replace('\'', '"'));
    }

    /** Returns the expected requests that have arrived, in order. */
    public List<Request> requests() {
        return List.copyOf(requests);
    }

    /** Runs the command against this server, checks its exit code, and returns both output streams. */
    public String run(int exitCode, String command) {
        return run(exitCode, command, "");
    }

    public String run(int exitCode, String command, String input) {
        return runWith(Map.of("REPRISE_URL", url(), "REPRISE_TOKEN", "t"), exitCode, command, input);
    }

    /** Runs the command in a terminal, and returns its exit code. */
    public int runFor(Terminal.User user, String command, String input) {
        var out = new ByteArrayOutputStream();
        return Reprise.run(
                command.split(" "),
                Map.of("REPRISE_URL", url(), "REPRISE_TOKEN", "t"),
                new Terminal(new ByteArrayInputStream(input.getBytes(UTF_8)), out, out, user));
    }

    /** Like {@link #run}, with only these environment variables. */
    public static String runWith(Map<String, String> environment, int exitCode, String command, String input) {
        var out = new ByteArrayOutputStream();
        int actual =
                Reprise.run(command.split(" "), environment, new ByteArrayInputStream(input.getBytes(UTF_8)), out, out);
        assertThat(actual).as(out.toString(UTF_8)).isEqualTo(exitCode);
        return out.toString(UTF_8);
    }
}
