package io.reprise.broker.cli.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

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

/** Tests the options and estimates of a recovery, against a server that answers every unexpected request with 404. */
class RecoverCommandTest {
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 5);

    RecoverCommandTest() throws IOException {}

    @BeforeEach
    void start() {
        answer("monitor/msgVpns/default/restorePoints/p", "{}");
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void batchesCannotBeParallel() {
        assertThat(run("recover p --queue q --pause --yes --batch 2 --parallel", 2))
                .contains("only one of --batch and --parallel");
    }

    @Test
    void batchesNeedAFinalizedUpgrade() {
        answer("monitor/nodes", "[{'formatLevel':3}]");

        assertThat(run("recover p --queue q --pause --yes --batch 2", 1))
                .contains("--batch needs release 1.2", "upgrade finalize");
    }

    @Test
    void thePlanShowsTheEstimate() {
        answer("monitor/nodes", "[{'formatLevel':4}]");
        answer("action/msgVpns/default/previewRecovery", "{'endpoints':[],'warnings':[],'estimatedTime':3725}");

        assertThat(run("recover p --queue q --dry-run --batch 2", 0)).contains("The redo will take about 1h 2m.");
    }

    @Test
    void theListShowsTheRemainingTimeOrElseTheReason() {
        answer(
                "action/msgVpns/default/recoveries",
                "[{'remainingTime':90},{'remainingTime':0,'reason':'No consumer.'}]");

        assertThat(run("recovery list", 0)).containsSubsequence("About 1m 30s left.", "No consumer.");
    }

    private void answer(String path, String data) {
        byte[] body = ("{'data':" + data + "}").replace('\'', '"').getBytes(UTF_8);
        server.createContext("/reprise/SEMP/v2/" + path, exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
    }

    private String run(String command, int expectedExitCode) {
        Map<String, String> environment =
                Map.of("REPRISE_URL", "http://127.0.0.1:" + server.getAddress().getPort(), "REPRISE_TOKEN", "t");
        var out = new ByteArrayOutputStream();
        int exitCode = Reprise.run(command.split(" "), environment, InputStream.nullInputStream(), out, out);
        assertThat(exitCode).as(out.toString(UTF_8)).isEqualTo(expectedExitCode);
        return out.toString(UTF_8);
    }
}
