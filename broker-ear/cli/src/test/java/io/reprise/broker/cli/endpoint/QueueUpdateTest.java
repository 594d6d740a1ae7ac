package io.reprise.broker.cli.endpoint;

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
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what {@code queue update} sends and reports, against a server on which every change has the same result. */
class QueueUpdateTest {
    private static final String BEFORE = """
            {"data":{"maxMsgSpoolUsage":5000,"maxMsgSpoolBytes":1500,"maxRedelivery":5,"maxRedeliveryCount":4}}""";
    private static final String AFTER = """
            {"data":{"maxMsgSpoolUsage":9,"maxMsgSpoolBytes":0,"maxRedelivery":3,"maxRedeliveryCount":2}}""";

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 5);
    private volatile String patch = "";

    QueueUpdateTest() throws IOException {}

    @BeforeEach
    void start() {
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        patch = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        byte[] queue = (exchange.getRequestMethod().equals("GET") ? BEFORE : AFTER).getBytes(UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, queue.length);
        exchange.getResponseBody().write(queue);
        exchange.close();
    }

    private String update(String options) {
        Map<String, String> environment =
                Map.of("REPRISE_URL", "http://127.0.0.1:" + server.getAddress().getPort(), "REPRISE_TOKEN", "t");
        var out = new ByteArrayOutputStream();
        int exitCode = Reprise.run(
                ("queue update q " + options).split(" "), environment, InputStream.nullInputStream(), out, out);
        assertThat(exitCode).as(out.toString(UTF_8)).isZero();
        return out.toString(UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            owner              | 1001  | "1001"
            deadMsgQueue       | 2026  | "2026"
            expiryMsgQueue     | 2026  | "2026"
            lastValueKey       | 7     | "7"
            selector           | TRUE  | "TRUE"
            prefetch           | none  | "none"
            prefetch           | 7     | 7
            egressEnabled      | False | false
            maxRedeliveryCount | 2     | 2
            maxMsgAge          | 30d   | 2592000
            maxTtl             | 90    | 90
            defaultTtl         | 1h    | 3600000
            maxMsgSpoolUsage   | 10GB  | 10000
            """)
    void sendsAValueInTheTypeOfItsAttribute(String attribute, String value, String json) {
        update("--set " + attribute + "=" + value);

        assertThat(patch).contains("\"" + attribute + "\":" + json);
    }

    @Test
    void reportsASettingThatAnotherOneReplacedButNoAlias() {
        assertThat(update("--set maxMsgSpoolUsage=9 --set maxRedelivery=3"))
                .isEqualTo(
                        "Changed queue q. maxMsgSpoolUsage: 5000 -> 9, maxMsgSpoolBytes: 1500 -> 0, maxRedelivery: 5 -> 3\n");
    }
}
