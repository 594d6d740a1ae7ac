package io.reprise.broker.engine.metrics;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.topic.TopicFilter;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** A server with the queue {@code orders}. The expectations of a test are checked after it, with {@code promtool} from the PATH. */
@Tag("system")
abstract class AlertFixture {
    static final String ORDERS = "orders";

    final Recording alerts = new Recording();
    MonitoredCluster broker = start(1, FormatLevel.LATEST);

    @TempDir
    Path directory;

    private MonitoredCluster start(int nodes, FormatLevel level) {
        MonitoredCluster started = new MonitoredCluster(alerts, nodes, level);
        started.createQueue(ORDERS, Map.of());
        return started;
    }

    void useTwoNodes(FormatLevel level) {
        useNodes(2, level);
    }

    void useNodes(int count, FormatLevel level) {
        broker.close();
        broker = start(count, level);
    }

    @AfterEach
    void verify() throws Exception {
        broker.close();
        alerts.verify(directory);
    }

    IntConsumer evenly(int perMinute) {
        return step -> broker.publish(ORDERS, perMinute / MonitoredCluster.STEPS_PER_MINUTE);
    }

    IntConsumer inBatches(int size, int everyMinutes) {
        return step ->
                broker.publish(ORDERS, step % (everyMinutes * MonitoredCluster.STEPS_PER_MINUTE) == 0 ? size : 0);
    }

    /** Creates the queues of MQTT sessions without a connection, with two messages each. */
    void sleepingDevices(int count) {
        for (int device = 0; device < count; device++) {
            String name = EndpointName.ofMqttSession("device" + device).text();
            broker.owner().administration().createEndpoint(QUEUE, name, TestVpn.queue(), TestVpn.filters("devices"));
        }
        broker.publish("devices", 2);
    }

    /** Binds a consumer to a non-durable subscription to the topic {@code prices}. */
    MonitoredCluster.Consumer subscribeToPrices(int perMinute) {
        TemporaryRequest request = new TemporaryRequest.Subscription(TopicFilter.of("prices"), "");
        return broker.consume(broker.owner().createTemporary(request).name(), perMinute);
    }

    /** Logs and deletes some orders, and starts their replay, which keeps up to {@code window} of them on the queue. */
    void startReplay(int messages, int window) {
        broker.change(ORDERS, Map.of("maxDeliveredUnackedMsgsPerFlow", window));
        ReplayLogs.enable(broker.owner().administration());
        broker.publish(ORDERS, messages);
        broker.owner().administration().messages(QUEUE, ORDERS).delete("");
        broker.owner().replay().start(MANAGEMENT, QUEUE, ORDERS, ReplayRequest.from(new ReplayStart.Beginning()));
    }
}
