package io.reprise.broker.it.cluster;

import static io.reprise.broker.it.cluster.PreviousRelease.openQueue;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.wire.HiveClient;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jboss.dmr.ModelNode;

/** Three backlogs that outlast every change of the cluster: a core client's queue, a running replay and an offline MQTT session. */
final class RemoteConsumers {

    private static final String CORE_QUEUE = "orders-core";
    private static final String REPLAYED = "replayed";

    /** The replay stays at most 1,000 messages ahead of its consumer, so it ends only in {@link #audit}. */
    private static final List<String> LOGGED =
            IntStream.range(0, 1_500).mapToObj(Integer::toString).toList();

    private static final int PER_STEP = 20;

    private final List<String> orders = new ArrayList<>();
    private final List<String> replayed = new ArrayList<>();

    RemoteConsumers(ClusterNode node) {
        RepriseClient client = node.client();
        client.createQueue(CORE_QUEUE, openQueue(Map.of()));
        client.subscribe(CORE_QUEUE, OrderBean.TOPIC);
        try (HiveClient mqtt = connectMqtt(node)) {
            mqtt.subscribe(OrderBean.TOPIC);
        }
        client.createReplayLog("log", Map.of("maxSpoolUsage", 100));
        try (CoreClient core = new CoreClient(node, SuiteUsers.SUITE)) {
            core.publish("history", LOGGED);
        }
        client.createQueue(REPLAYED, openQueue(Map.of("maxDeliveredUnackedMsgsPerFlow", 200)));
        client.subscribe(REPLAYED, "history");
        client.startReplay(REPLAYED, Map.of());
    }

    /** Takes a few messages from the queue and the replay. */
    void advance(ClusterNode node) throws JMSException {
        receive(node, PER_STEP, PER_STEP);
        assertThat(node.client().statistics(REPLAYED)).containsEntry("replayState", new ModelNode("active"));
    }

    /** Takes and checks all remaining messages. The senders must have stopped. */
    void audit(ClusterNode node, OrderLedger ledger) throws JMSException, InterruptedException {
        receive(node, node.client().depth(CORE_QUEUE), LOGGED.size() - replayed.size());
        ledger.assertEachOnceInOrder("the core client", orders);
        assertThat(replayed).isEqualTo(LOGGED);
        node.client().awaitReplayed(REPLAYED, OrderCluster.LIMIT);
        node.client().awaitDrained(REPLAYED, OrderCluster.LIMIT);
        try (HiveClient mqtt = connectMqtt(node)) {
            for (String order : orders) {
                assertThat(mqtt.nextPayload())
                        .as("the MQTT session's next order")
                        .isEqualTo(order);
            }
        }
    }

    private void receive(ClusterNode node, long orderCount, int replayedCount) throws JMSException {
        try (CoreClient core = new CoreClient(node, SuiteUsers.SUITE)) {
            orders.addAll(core.receive(CORE_QUEUE, orderCount));
            replayed.addAll(core.receive(REPLAYED, replayedCount));
        }
    }

    private static HiveClient connectMqtt(ClusterNode node) {
        return HiveClient.connect(
                node.client().awaitListener("mqtt", OrderCluster.LIMIT),
                "offline",
                SuiteUsers.SUITE.name(),
                SuiteUsers.SUITE.password());
    }
}
