package io.reprise.broker.ra.mqtt;

import static io.reprise.broker.model.testing.MqttPeer.PERSISTENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ClusterSpi;
import io.reprise.broker.model.spi.mqtt.MqttSessions;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.ra.fake.TwoNodes;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node stalls just before it changes a session's queue. It loses the session's lock, and the client resumes on the other node. */
class MqttFenceTest {
    @RegisterExtension
    final TwoNodes nodes = new TwoNodes();

    private final CompletableFuture<Boolean> stalled = new CompletableFuture<>();
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    private volatile BooleanSupplier stalls = () -> false;

    @ParameterizedTest
    @CsvSource({"0, t", "1, t", "1, $share/g/t"})
    void aNodeThatLostTheLockCannotDeleteTheQueue(int node, String filter) throws IOException {
        BrokerSpi broker = stallingBroker(node);
        connect(node).subscribe(filter, 1);
        stalls = () -> true;
        CompletableFuture<Boolean> deleted = CompletableFuture.supplyAsync(
                () -> MqttSessions.of(broker).delete("default", "a"), task -> new Thread(task).start());
        loseLock(node);
        MqttPeer successor = connect(1 - node);

        resumed.complete(true);

        assertThatThrownBy(deleted::join).hasCauseInstanceOf(BrokerException.class);
        assertReceives(successor, "t");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aNodeThatLostTheLockCannotChangeTheSubscriptions(int node) throws IOException {
        stallingBroker(node);
        MqttPeer first = connect(node);
        first.subscribe("t", 1);
        stalls =
                () -> nodes.node(node).administration().sessionRecords().of("a").containsKey("sub/late");
        first.send(0x82, "fffe" + first.properties("") + MqttPeer.text("late") + "01");
        loseLock(node);
        MqttPeer successor = connect(1 - node);
        successor.subscribe("new", 1);

        resumed.complete(true);

        assertThat(first.read().type()).isEqualTo("DISCONNECT");
        assertReceives(successor, "new");
    }

    private void assertReceives(MqttPeer client, String topic) throws IOException {
        client.publish(topic, 1, "x");
        assertThat(client.receive()).hasToString(topic + " q1 x");
    }

    /** Node 0 owns the VPN, and loses its locks by handing it over and taking it back. Another node loses them by being disconnected. */
    private void loseLock(int node) {
        stalled.join();
        if (node == 0) {
            ClusterSpi.Handovers handovers =
                    nodes.node(0).broker().cluster().handovers().orElseThrow();
            handovers.handOver("default", "node1");
            handovers.handOver("default", "node0");
        } else {
            nodes.node(node).cut();
        }
        nodes.heal(node);
    }

    /** Returns a broker that can stall in {@link BrokerSpi#routing}, which is called before every change of a queue. */
    private BrokerSpi stallingBroker(int node) {
        BrokerSpi broker = (BrokerSpi) Proxy.newProxyInstance(
                BrokerSpi.class.getClassLoader(), new Class<?>[] {BrokerSpi.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("routing") && stalls.getAsBoolean() && stalled.complete(true)) {
                        resumed.join();
                    }
                    try {
                        return method.invoke(nodes.node(node).broker(), arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        nodes.listenThrough(node, broker);
        nodes.closedLater(() -> resumed.complete(true));
        return broker;
    }

    private MqttPeer connect(int node) throws IOException {
        MqttPeer peer = nodes.closedLater(new MqttPeer(nodes.port(node, Protocol.MQTT), 5));
        assertThat(peer.connect("a", "ann", "secret", 0, PERSISTENT, "").toString())
                .matches("CONNACK 0.00");
        return peer;
    }
}
