package io.reprise.broker.cli.publish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.reprise.broker.cli.Reprise;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Publishes two lines to a server that gives the same answer to every request. */
class MessageBatchTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            400 | {"detail":"invalid"}        | 2 | 1
            503 | {"detail":"full"}           | 2 | 4
            500 | {"detail":"internal error"} | 1 | 6
            504 | {"detail":"timed out"}      | 1 | 6
            200 | <html>                      | 1 | 6
            """)
    void onlyARefusedBatchIsSentAgain(int status, String answer, int expectedRequests, int exitCode)
            throws IOException {
        AtomicInteger requests = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 5);
        server.createContext("/", exchange -> {
            requests.incrementAndGet();
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, answer.length());
            exchange.getResponseBody().write(answer.getBytes(UTF_8));
            exchange.close();
        });
        server.start();
        try {
            var out = new ByteArrayOutputStream();
            int actual = Reprise.run(
                    new String[] {"publish", "orders/eu"},
                    Map.of(
                            "REPRISE_URL",
                            "http://127.0.0.1:" + server.getAddress().getPort(),
                            "REPRISE_TOKEN",
                            "t"),
                    new ByteArrayInputStream("a\nb\n".getBytes(UTF_8)),
                    out,
                    out);

            assertThat(requests).as(out.toString(UTF_8)).hasValue(expectedRequests);
            assertThat(actual).as(out.toString(UTF_8)).isEqualTo(exitCode);
        } finally {
            server.stop(0);
        }
    }
}
