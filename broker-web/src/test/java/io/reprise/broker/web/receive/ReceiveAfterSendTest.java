package io.reprise.broker.web.receive;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestEngine;
import io.reprise.broker.web.TestResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A request sees the non-persistent messages whose sends have returned, also on a node that does not own the VPN. */
class ReceiveAfterSendTest {
    private final InMemoryCluster cluster =
            InMemoryCluster.start(2, settings -> settings.withSendWait(Duration.ofDays(1)));

    @RegisterExtension
    final HttpServer server = new HttpServer(new TestEngine(cluster, 0)).withQueue();

    private void slowDownTheDisk(int owner) {
        cluster.handOver(Broker.DEFAULT_VPN, cluster.node(owner));
        cluster.awaitReady();
        cluster.catalog().store(Broker.DEFAULT_VPN).slowAppends(Duration.ofMillis(20));
    }

    private void sendThree(int owner) {
        slowDownTheDisk(owner);
        List.of("a", "b", "c").forEach(this::send);
    }

    private void send(String text) {
        Message message = Message.to(TopicName.queueTopic("q"))
                .deliveryMode(DeliveryMode.NON_PERSISTENT)
                .text(text)
                .build();
        cluster.node(0).vpn().commit(WorkUnit.sending(message)).orThrow();
    }

    @ParameterizedTest(name = "owner {0}, wait {1}")
    @CsvSource({"0, PT0S", "0, PT1S", "1, PT0S", "1, PT1S"})
    void aReceiveReturnsAll(int owner, String wait) {
        sendThree(owner);

        TestResponse response = ReceivingClient.of(server, "client", "{}").receive("{'max':10,'wait':'" + wait + "'}");

        assertThat(ReceivingClient.messages(response)).containsExactly("1=a", "2=b", "3=c");
    }

    /** The sender sends about two messages during each commit, and gives up after 900. */
    @ParameterizedTest(name = "owner {0}")
    @ValueSource(ints = {0, 1})
    void aLoopOfReceivesEndsBesideASteadySender(int owner) {
        slowDownTheDisk(owner);
        ReceivingClient client = ReceivingClient.of(server, "client", "{}");
        List.of("a", "b", "c").forEach(this::send);
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<Boolean> wasStopped = CompletableFuture.supplyAsync(() -> {
            for (int i = 0; i < 900 && !done.get(); i++) {
                send("m");
                LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
            }
            return done.get();
        });

        List<String> received = Stream.generate(
                        () -> ReceivingClient.messages(client.receive("{'max':100,'wait':'PT0S'}")))
                .takeWhile(batch -> !batch.isEmpty())
                .flatMap(List::stream)
                .toList();

        done.set(true);
        assertThat(wasStopped.join()).isTrue();
        assertThat(received).startsWith("1=a", "2=b", "3=c");
    }

    @ParameterizedTest(name = "owner {0}")
    @ValueSource(ints = {0, 1})
    void theListOfQueuesCountsAll(int owner) {
        sendThree(owner);

        TestResponse response = server.as("admin").get("SEMP/v2/monitor/msgVpns/default/queues?where=queueName==q");

        assertThat(response.json().getJsonArray("data").getJsonObject(0).getInt("totalMsgCount"))
                .isEqualTo(3);
    }
}
