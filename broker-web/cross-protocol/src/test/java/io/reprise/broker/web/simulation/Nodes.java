package io.reprise.broker.web.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.cluster.InMemoryNetwork;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.HealthCheck;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

/** A single server or a cluster, on a schema of its own. Thread-safe. */
final class Nodes implements AutoCloseable {
    final int size;

    private final String schema = MariaDbServer.shared().newDatabase();
    private final AtomicInteger names = new AtomicInteger();
    private final InMemoryNetwork network = new InMemoryNetwork();
    private final List<Node> running = new CopyOnWriteArrayList<>();

    Nodes(int size) throws IOException, ServletException {
        this.size = size;
        for (int i = 0; i < size; i++) {
            start("node" + names.getAndIncrement());
        }
    }

    private void start(String name) throws IOException, ServletException {
        Node node = new Node(name, schema, size == 1 ? null : network.port(name));

        InMemoryCluster.soon()
                .atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(node.broker.health()).allMatch(HealthCheck::up));
        running.add(node);
    }

    List<Node> running() {
        return List.copyOf(running);
    }

    /** Chooses a node as a load balancer would. There is none while a single server restarts. */
    Optional<Node> any(Dice dice) {
        List<Node> nodes = running();
        return nodes.isEmpty() ? Optional.empty() : Optional.of(dice.oneOf(nodes));
    }

    BrokerSpi broker(Dice dice) {
        return any(dice).orElseThrow(() -> new BrokerException(ErrorCode.VPN_DOWN, "no node is running")).broker;
    }

    void restart(Node node) throws IOException, ServletException {
        running.remove(node);
        node.stop();
        start(node.name);
    }

    /** @param cutClients runs when the node can store nothing more */
    void crashAndReplace(Node node, Runnable cutClients) throws Exception {
        running.remove(node);
        node.crash();
        cutClients.run();
        FutureTask<Void> stop = new FutureTask<>(() -> {
            node.stop();
            return null;
        });
        new Thread(stop).start();
        start("node" + names.getAndIncrement());
        node.reconnectDatabase();
        stop.get();
    }

    @Override
    public void close() throws IOException, ServletException {
        for (Node node : running) {
            node.stop();
        }
    }
}
