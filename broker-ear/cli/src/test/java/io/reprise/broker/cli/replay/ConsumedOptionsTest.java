package io.reprise.broker.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.reprise.broker.cli.Reprise;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Tests {@code replay start} against a server whose dry run reports a gap. */
class ConsumedOptionsTest {
    private static final byte[] PLAN = """
    {"data": {"matchingMsgCount": 2, "removedMsgCount": 0, "missingMsgCount": 1, "summary": "One is missing."}}""".getBytes(StandardCharsets.UTF_8);

    private final List<String> bodies = new CopyOnWriteArrayList<>();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @Test
    void aGapStopsTheCommandAfterTheDryRun() throws IOException {
        assertThat(start("--consumed-after 1h")).isOne();

        assertThat(out.toString(StandardCharsets.UTF_8)).contains("One is missing.", "--accept-gap");
        assertThat(bodies).singleElement().asString().contains("dryRun");
    }

    @Test
    void anAcceptedGapStartsTheReplayOfThePeriod() throws IOException {
        assertThat(start("--consumed-after 1h --consumed-before 1700000000 --accept-gap"))
                .isZero();

        assertThat(bodies.get(1))
                .contains("\"consumedAfter\":\"-PT1H\"", "\"consumedBefore\":1700000000", "\"acceptGap\":true")
                .doesNotContain("dryRun");
    }

    private int start(String options) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 5);
        server.createContext("/", exchange -> {
            bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, PLAN.length);
            exchange.getResponseBody().write(PLAN);
            exchange.close();
        });
        server.start();
        try {
            String command = "replay start q " + options + " --url http://127.0.0.1:"
                    + server.getAddress().getPort();
            return Reprise.run(
                    command.split(" "), Map.of("REPRISE_TOKEN", "t"), InputStream.nullInputStream(), out, out);
        } finally {
            server.stop(0);
        }
    }
}
