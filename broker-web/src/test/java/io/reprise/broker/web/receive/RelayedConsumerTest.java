package io.reprise.broker.web.receive;

import static io.reprise.broker.web.receive.ReceivingClient.assertProblem;
import static io.reprise.broker.web.receive.ReceivingClient.messages;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.MemoryShortage;
import io.reprise.broker.web.TestEngine;
import io.reprise.broker.web.TestResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RelayedConsumerTest {
    private final InMemoryCluster cluster = InMemoryCluster.start(2);

    @RegisterExtension
    final HttpServer owner = new HttpServer(new TestEngine(cluster, 0)).withQueue();

    @RegisterExtension
    final HttpServer other = new HttpServer(new TestEngine(cluster, 1));

    @Test
    void everyCallReachesAConsumerThroughTheOtherNode() {
        String path = ReceivingClient.of(other, "client", "{}").path();
        ReceivingClient relayed = new ReceivingClient(owner, "client", path);
        CompletableFuture<TestResponse> waiting = relayed.receiveAsync("{}");
        ReceivingClient.put(owner, "a");

        assertThat(messages(waiting.join())).containsExactly("1=a");
        assertThat(messages(relayed.unsettled())).containsExactly("1=a");
        assertProblem(new ReceivingClient(owner, "admin", path).unsettled(), 404, "not-found");
        assertThat(relayed.settle("{\"accept\":[\"1\",\"9\"]}").text())
                .isEqualTo("{\"settlements\":{\"1\":\"accepted\",\"9\":\"gone\"}}");
        assertThat(owner.vpn().messages(EndpointKind.QUEUE, "q").count()).isZero();
        assertThat(relayed.delete().status()).isEqualTo(204);
        assertProblem(relayed.receive("{}"), 404, "not-found");
        for (String id : List.of("/x.", "/x.!", "/x.bm9uZQ", "/x._w")) {
            assertProblem(
                    new ReceivingClient(owner, "client", ReceivingClient.CONSUMERS + id).receive("{}"),
                    404,
                    "not-found");
        }
    }

    @Test
    void aWaitingReceiveEndsWhenTheConsumersNodeDies() {
        ReceivingClient direct = ReceivingClient.of(owner, "client", "{}");
        ReceivingClient relayed = new ReceivingClient(other, "client", direct.path());
        CompletableFuture<TestResponse> waiting = relayed.receiveAsync("{}");
        await().until(() -> owner.queue().waiting() == 1);

        cluster.node(0).kill();

        assertThat(waiting.join().json().getString("code")).isEqualTo("outcome-unknown");
        assertProblem(relayed.unsettled(), 404, "not-found");
    }

    @Test
    void aRelayedResponseCountsAgainstTheMemoryBudgetOfTheRelayingNode() {
        String path = ReceivingClient.of(other, "client", "{}").path();
        ReceivingClient.put(owner, "a");

        try (MemoryShortage unused = new MemoryShortage(owner.broker())) {
            var unusedResponse = new ReceivingClient(owner, "client", path).receiveAsync("{}");

            await().until(() -> MemoryBudget.of(owner.broker()).shedClients(MemoryUse.UNSETTLED) > 0);
        }
    }
}
