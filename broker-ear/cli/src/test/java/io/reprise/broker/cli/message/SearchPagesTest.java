package io.reprise.broker.cli.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.reprise.broker.cli.Reprise;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how searches end, against a server whose first page has one match and whose last page has none. */
class SearchPagesTest {
    private static final String FIRST_PAGE = """
            {"data":[{"msgId":7,"correlationId":"order-1","events":[]}],
             "meta":{"timeLimitReached":true,"paging":{"cursorQuery":"cursor=last&count=100"}}}""";

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 5);

    SearchPagesTest() throws IOException {}

    @BeforeEach
    void start() {
        server.createContext("/", SearchPagesTest::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static void answer(HttpExchange exchange) throws IOException {
        boolean isLast = exchange.getRequestURI().getQuery().contains("cursor=last");
        byte[] page = (isLast ? "{\"data\":[],\"meta\":{}}" : FIRST_PAGE).getBytes(UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, page.length);
        exchange.getResponseBody().write(page);
        exchange.close();
    }

    private String run(int exitCode, String command) {
        Map<String, String> environment =
                Map.of("REPRISE_URL", "http://127.0.0.1:" + server.getAddress().getPort(), "REPRISE_TOKEN", "t");
        var out = new ByteArrayOutputStream();
        int actual = Reprise.run(command.split(" "), environment, InputStream.nullInputStream(), out, out);
        assertThat(actual).as(out.toString(UTF_8)).isEqualTo(exitCode);
        return out.toString(UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"message history order-1", "message search orders --correlation-id order-1"})
    void searchThatRunsOutOfTimePrintsItsMatchesAndACursorAndExitsWith1(String command) {
        assertThat(run(1, command + " --time-limit 0s")).contains("order-1", "time limit", "--cursor last");
        assertThat(run(0, command + " --cursor last")).doesNotContain("has no message");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1h", "999999999d"})
    void searchWithEnoughTimeReadsEveryPage(String timeLimit) {
        assertThat(run(0, "message history order-1 --time-limit " + timeLimit))
                .contains("order-1")
                .doesNotContain("--cursor");
    }

    @Test
    void searchThatHasEnoughMatchesSucceedsWithACursor() {
        assertThat(run(0, "message history order-1 --count 1 --time-limit 0s")).contains("--cursor last");
    }
}
