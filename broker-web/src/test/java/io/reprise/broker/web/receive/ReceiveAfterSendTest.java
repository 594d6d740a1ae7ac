package io.reprise.broker.web.receive;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.PollClock;
import io.reprise.broker.engine.fixture.SteadySender;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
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
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer sees the non-persistent messages whose sends have returned before its first request, also on a node that does not own the VPN. */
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
        send("q", text);
    }

    private void send(String queue, String text) {
        Message message = Message.to(TopicName.queueTopic(queue))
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

    @ParameterizedTest(name = "owner {0}")
    @ValueSource(ints = {0, 1})
    void aPollGetsItsClientsMessageInEveryRound(int owner) {
        slowDownTheDisk(owner);
        cluster.catalog().store(Broker.DEFAULT_VPN).slowAppends(Duration.ofMillis(1));
        ReceivingClient client = ReceivingClient.of(server, "client", "{}");

        for (int round = 1; round <= 200; round++) {
            server.as("client")
                    .post(
                            "rest/v1/default/QUEUE/q",
                            "m",
                            "Content-Type",
                            "text/plain",
                            "Solace-Delivery-Mode",
                            "Non-Persistent");

            assertThat(poll(client, 1)).containsExactly(round + "=m");
        }
    }

    /** The sender sends about two messages during each commit, which is slow enough for one request each. */
    @ParameterizedTest(name = "owner {0}, max {1}")
    @CsvSource({"0, 1", "0, 100", "1, 1", "1, 100"})
    void aLoopOfReceivesEndsBesideASteadySender(int owner, int max) {
        slowDownTheDisk(owner);
        ReceivingClient client = ReceivingClient.of(server, "client", "{}");
        cluster.catalog().store(Broker.DEFAULT_VPN).slowAppends(Duration.ofMillis(300));
        List.of("a", "b", "c").forEach(this::send);

        new SteadySender(Duration.ofMillis(150), 200, index -> send("m")).outlast(() -> {
            List<String> received = Stream.generate(() -> poll(client, max))
                    .takeWhile(batch -> !batch.isEmpty())
                    .flatMap(List::stream)
                    .toList();

            assertThat(received).startsWith("1=a", "2=b", "3=c");
        });
    }

    /** Four messages are sent during each commit, each to another queue. */
    @ParameterizedTest(name = "owner {0}")
    @ValueSource(ints = {0, 1})
    void aLoopOverManyQueuesEndsWithAnEmptyRoundBesideASteadySender(int owner) {
        slowDownTheDisk(owner);
        List<ReceivingClient> clients =
                IntStream.range(0, 16).mapToObj(i -> consumeNewQueue("q" + i)).toList();
        PollClock clock = new PollClock();
        cluster.catalog().store(Broker.DEFAULT_VPN).slowAppends(() -> clock.pass(Duration.ofMillis(200)));
        SteadySender sender = new SteadySender(Duration.ZERO, 500, index -> {
            clock.pass(Duration.ofMillis(50));
            send("q" + index % clients.size(), "m");
        });

        sender.outlast(() -> {
            int received;
            do {
                received = clients.stream()
                        .mapToInt(client -> clock.poll(() -> poll(client, 100)).size())
                        .sum();
            } while (received > 0);
        });
    }

    private ReceivingClient consumeNewQueue(String name) {
        EndpointSettings settings = EndpointSettings.standard(EndpointKind.QUEUE)
                .with(Map.of("permission", "consume", "ingressEnabled", true, "egressEnabled", true));
        cluster.node(0).administration().createEndpoint(EndpointKind.QUEUE, name, settings, List.of());
        return ReceivingClient.of(server, "client", name, "{}");
    }

    private static List<String> poll(ReceivingClient client, int max) {
        return ReceivingClient.messages(client.receive("{'max':" + max + ",'wait':'PT0S'}"));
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
