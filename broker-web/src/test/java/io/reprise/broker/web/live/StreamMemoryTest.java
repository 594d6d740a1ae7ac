package io.reprise.broker.web.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.web.HttpCalls;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.MemoryShortage;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that the buffers of streams and uploads are charged to the memory budget, and freed when their clients are
 * disconnected.
 */
@Timeout(60)
class StreamMemoryTest {
    @RegisterExtension
    final HttpServer server = new HttpServer();

    private final MemoryBudget budget = MemoryBudget.of(server.broker());

    @AfterEach
    void assertAllMemoryIsFreed() {
        await().until(() -> budget.usedBytes(MemoryUse.OUTBOUND) + budget.usedBytes(MemoryUse.INBOUND) == 0);
    }

    @Test
    void anEventStreamThatIsNotReadLosesItsConnection() throws IOException {
        int messageBytes = 12_000_000;
        new Subjects(server.engine()).publish("/a", "x".repeat(messageBytes));
        HttpCalls calls = server.as("client");
        URI root = calls.root();
        try (Socket socket = new Socket(root.getHost(), root.getPort())) {
            socket.getOutputStream()
                    .write(("GET " + root.getPath()
                                    + "rest/subscribe?subject=/a&history=1 HTTP/1.1\r\nHost: h\r\nAuthorization: "
                                    + calls.authorization() + "\r\n\r\n")
                            .getBytes(UTF_8));
            await().until(() -> budget.usedBytes(MemoryUse.OUTBOUND) > messageBytes);

            MemoryShortage.shed(server.broker(), MemoryUse.OUTBOUND);

            // The connection is dropped asynchronously. Reading meanwhile could let the whole message through.
            await().until(() -> isReset(socket));
        }
    }

    private static boolean isReset(Socket socket) throws IOException {
        try {
            socket.getOutputStream().write(' ');
            return false;
        } catch (SocketException reset) {
            return true;
        }
    }

    @Test
    void anIncompleteFrameCountsAgainstTheBudgetAndIsDroppedUnderPressure() {
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.sendPart("x".repeat(100_000));

            MemoryShortage.shed(server.broker(), MemoryUse.INBOUND);

            assertThat(budget.shedClients(MemoryUse.INBOUND)).isEqualTo(1);
        }
    }

    @Test
    void aFrameInManyPartsArrivesWhole() throws InterruptedException {
        String content = "€😀a".repeat(100_000);
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.send("{'type':'publish','subject':'/a','content':'" + content + "'}");

            assertThat(client.next().getString("status")).isEqualTo("OK");
            assertThat(server.engine().published().get(0).body()).isEqualTo(content.getBytes(UTF_8));
        }
    }

    @Test
    void socketIsNotReadWhileItsPublishIsPending() throws InterruptedException {
        CompletableFuture<Boolean> room = new CompletableFuture<>();
        server.spy().intercept(VpnSpi.class, "submit", call -> {
            room.join();
            return PendingOutcome.of(new CommitOutcome.Stored(1, 1));
        });
        String frame = "{'type':'publish','subject':'/a','content':'" + "x".repeat(1_000_000) + "'}";
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            int written = 0;
            while (written < 100 && isWrittenSoon(client.startSending(frame))) {
                written++;
            }
            room.complete(true);

            assertThat(written).isLessThan(100);
            for (int i = 0; i <= written; i++) {
                assertThat(client.next().getString("status")).isEqualTo("OK");
            }
        }
    }

    private static boolean isWrittenSoon(CompletableFuture<?> write) {
        return write.thenApply(done -> true)
                .completeOnTimeout(false, 500, TimeUnit.MILLISECONDS)
                .join();
    }

    @Test
    void anOversizeFrameClosesTheSocket() {
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.sendPart("x".repeat(IncomingFrames.MAX_CHARACTERS + 1));

            assertThat(client.closeCode()).isEqualTo(1009);
        }
    }

    @Test
    void aPublishThatFindsNoMemoryIsRefusedAsRetryable() {
        MemoryShortage shortage = new MemoryShortage(server.broker());
        try (shortage) {
            var answer = server.as("client").post("rest/v1/default/TOPIC/a", "x".repeat(20_000));

            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.text()).contains("back-pressure", MemoryBudget.SETTING);
            assertThat(server.engine().published()).isEmpty();
        }
    }
}
