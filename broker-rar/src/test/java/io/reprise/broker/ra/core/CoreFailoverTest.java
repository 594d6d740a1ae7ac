package io.reprise.broker.ra.core;

import static io.reprise.broker.ra.core.CoreFixture.text;
import static io.reprise.broker.ra.core.CoreFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.adapter.WireProtocols;
import io.reprise.broker.ra.wire.WireHost;
import io.reprise.broker.ra.wire.WireServer;
import io.reprise.broker.ra.wire.WireSettings;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.apache.activemq.artemis.api.core.TransportConfiguration;
import org.apache.activemq.artemis.core.client.impl.ClientSessionFactoryInternal;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client that knows one node of a cluster, with the settings of WildFly's HA profiles. */
@Tag("no-linked-rerun")
final class CoreFailoverTest {
    private final InMemoryCluster cluster = InMemoryCluster.start(3);
    private final Map<Integer, WireServer> servers = new HashMap<>();
    private final Set<Integer> suspended = ConcurrentHashMap.newKeySet();
    private final Semaphore failovers = new Semaphore(0);

    @AfterEach
    void stop() {
        servers.values().forEach(WireServer::close);
        cluster.close();
    }

    @Test
    void aClientMovesOnFromAStoppedNodeAndFromASuspendedOne() throws InterruptedException {
        cluster.handOver(Broker.DEFAULT_VPN, cluster.node(2));
        cluster.awaitReady();
        cluster.node(0)
                .administration()
                .createEndpoint(EndpointKind.QUEUE, "orders", EndpointSettings.standard(EndpointKind.QUEUE), List.of());
        WireServer first = listen(0, "");
        try (var factory = new ActiveMQConnectionFactory("tcp://127.0.0.1:" + first.port(Protocol.CORE)
                        + "?ha=true&useEpoll=false" + CoreFixture.RECONNECT);
                JMSContext context = factory.createContext()) {
            context.setClientID("shop");
            Queue orders = context.createQueue("orders");
            JMSConsumer consumer = context.createConsumer(orders);
            CoreFixture.coreSession(context).addFailoverListener(event -> {
                if (event.name().equals("FAILOVER_COMPLETED")) {
                    failovers.release();
                }
            });

            awaitBackup(context, "127.0.0.1", listen(1, ""));
            first.close();
            cluster.node(0).stop();
            failovers.acquire();
            context.createProducer().send(orders, "second node");
            assertThat(text(consumer)).isEqualTo("second node");

            awaitBackup(context, "localhost", listen(2, "localhost"));
            suspended.add(1);
            failovers.acquire();
            context.createProducer().send(orders, "third node");
            assertThat(text(consumer)).isEqualTo("third node");
        }
    }

    private WireServer listen(int node, String advertisedHost) {
        WireSettings settings = WireSettings.read(Map.of(
                "reprise.wire.core.enabled",
                true,
                "reprise.wire.core.port",
                0,
                "reprise.wire.anonymousUsername",
                "alice",
                "reprise.wire.core.advertisedHost",
                advertisedHost));
        WireHost host = new WireHost(
                Thread::new,
                0,
                WireHost.plain(Thread::new).sslContexts(),
                () -> suspended.contains(node),
                InstantSource.system());
        return servers.computeIfAbsent(
                node, none -> WireProtocols.start(cluster.node(node).broker(), settings, host));
    }

    private static void awaitBackup(JMSContext context, String host, WireServer server) {
        var connection =
                (ClientSessionFactoryInternal) CoreFixture.coreSession(context).getSessionFactory();
        until(() -> connection.getBackupConnector() instanceof TransportConfiguration backup
                && backup.getParams().values().containsAll(List.of(host, server.port(Protocol.CORE))));
    }
}
