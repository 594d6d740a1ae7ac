package io.reprise.broker.web.receive;

import static io.reprise.broker.web.Waiting.await;
import static io.reprise.broker.web.receive.ReceivingClient.assertProblem;
import static io.reprise.broker.web.receive.ReceivingClient.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import jakarta.servlet.ServletException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests a settlement that is in progress while its consumer ends. A message that is reported as accepted is never
 * redelivered.
 */
@Timeout(60)
class LateSettlementTest {
    @RegisterExtension
    final HttpServer server = new HttpServer().withQueue();

    private ReceivingClient client = new ReceivingClient(server, "", "");
    private final CountDownLatch commitGate = new CountDownLatch(1);
    private CompletableFuture<TestResponse> settling = new CompletableFuture<>();

    @BeforeEach
    void startSettlement() {
        client = ReceivingClient.of(server, "client", "{}");
        put(server, "a", "b");
        client.receive("{'max':2}");
        server.spy().intercept(VpnSpi.class, "commit", call -> {
            commitGate.await();
            return call.proceed();
        });
        settling = CompletableFuture.supplyAsync(() -> client.settle("{'accept':['1']}"));
        await().until(() -> server.spy().calls(VpnSpi.class, "commit").count() == 1);
    }

    @Test
    void settlementCompletesBeforeADeletedConsumerReturnsItsMessages() {
        TestResponse deleted = client.delete();

        assertThat(deleted.status()).isEqualTo(204);
        assertAcceptedAndTheOtherReturned();
        assertProblem(client.settle("{'accept':['2']}"), 404, "not-found");
    }

    @Test
    void settlementInProgressPreventsTheIdleTimeout() {
        server.advanceClock(Duration.ofMinutes(10));
        assertThat(server.queue().events()).isEmpty();
        commitGate.countDown();
        settling.join();
        assertThat(client.unsettled().status()).as("it is still there").isEqualTo(200);

        server.advanceClock(Duration.ofMinutes(1));

        assertAcceptedAndTheOtherReturned();
    }

    @Test
    void settlementCompletesBeforeUndeploymentReturnsMessages() throws ServletException {
        CompletableFuture<Void> stopped = CompletableFuture.runAsync(() -> {
            try {
                server.undeploy();
            } catch (ServletException failure) {
                throw new IllegalStateException(failure);
            }
        });

        assertAcceptedAndTheOtherReturned();
        stopped.join();
    }

    private void assertAcceptedAndTheOtherReturned() {
        commitGate.countDown();
        TestResponse answer = settling.join();
        await().until(() -> server.queue().events().contains("closed"));

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.json().getJsonObject("settlements").getString("1")).isEqualTo("accepted");
        assertThat(server.queue().events()).containsExactly("accepted 1", "closed");
        server.queue().awaitBacklog(Map.of(2L, 1));
    }
}
