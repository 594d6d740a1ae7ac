package io.reprise.broker.web.receive;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.Latches;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestEngine;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code reprise.engine.pollWait=never}. Requests go to node 0. A wait for a send would outlast the test. */
class ReceiveWithoutWaitTest {
    private final InMemoryCluster cluster = InMemoryCluster.start(
            2, settings -> settings.withSendWait(Duration.ofDays(1)).withPollWait(PollWait.NEVER));

    @RegisterExtension
    final HttpServer server = new HttpServer(new TestEngine(cluster, 0)).withQueue();

    @ParameterizedTest(name = "owner {0}")
    @ValueSource(ints = {0, 1})
    void aReceiveReturnsWhatIsOnDisk(int owner) {
        cluster.handOver(Broker.DEFAULT_VPN, cluster.node(owner));
        cluster.awaitReady();
        ReceivingClient client = ReceivingClient.of(server, "client", "{}");
        Message message = Message.to(TopicName.queueTopic("q"))
                .deliveryMode(DeliveryMode.NON_PERSISTENT)
                .text("m")
                .build();
        CountDownLatch written = new CountDownLatch(1);
        cluster.catalog().store(Broker.DEFAULT_VPN).onAppend(entry -> Latches.await(written));
        try {
            cluster.node(0).vpn().commit(WorkUnit.sending(message)).orThrow();

            assertThat(CompletableFuture.supplyAsync(() -> receive(client, "PT0S")))
                    .succeedsWithin(Duration.ofSeconds(20))
                    .isEqualTo(List.of());
        } finally {
            written.countDown();
        }

        assertThat(receive(client, "PT20S")).containsExactly("1=m");
    }

    private static List<String> receive(ReceivingClient client, String wait) {
        return ReceivingClient.messages(client.receive("{'max':10,'wait':'" + wait + "'}"));
    }
}
