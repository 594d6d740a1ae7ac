package io.reprise.broker.web.simulation;

import io.reprise.broker.engine.cluster.ClusterMember;
import io.reprise.broker.engine.cluster.InMemoryNetwork;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.store.VpnCatalog;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.engine.vpn.EngineInternals;
import io.reprise.broker.engine.vpn.EngineThreads;
import io.reprise.broker.it.process.FaultyProxy;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.ra.adapter.WireProtocols;
import io.reprise.broker.ra.wire.WireHost;
import io.reprise.broker.ra.wire.WireServer;
import io.reprise.broker.ra.wire.WireSettings;
import io.reprise.broker.web.WebDeployment;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** One server from its start to its stop: the engine on MariaDB, the listeners and the web module. */
final class Node {
    final String name;
    final BrokerSpi broker;
    final FaultyProxy database;
    final WireServer listeners;
    final WebDeployment web;

    /** Null on a single server. */
    final InMemoryNetwork.Port link;

    private final ThreadPools pools = new ThreadPools(Thread::new);
    private volatile boolean crashed;

    Node(String name, String schema, InMemoryNetwork.Port link) throws IOException, ServletException {
        this.name = name;
        this.link = link;
        MariaDbServer server = MariaDbServer.shared();
        database = new FaultyProxy(() -> crashed ? FaultyProxy.NO_SERVER : server.port(), "");
        broker = open(() -> Database.connect(
                server.url(schema, database.port()), server.user(), server.password(), DatabaseOptions.defaults()));
        broker.shared(Credentials.class, Credentials::new)
                .setCheck((user, password) -> Optional.of(ClientIdentity.inServer(user)));
        listeners = WireProtocols.start(broker, WireSettings.read(Map.of()), WireHost.plain(Thread::new));
        for (Protocol protocol : List.of(Protocol.CORE, Protocol.AMQP, Protocol.MQTT)) {
            listeners.listen(new ListenerView(protocol, false, "127.0.0.1", 0));
        }
        web = WebDeployment.serving(broker, Journal.CLOCK);
    }

    private BrokerSpi open(Supplier<VpnCatalog> catalog) {
        EngineSettings settings = TestSettings.defaults(name)
                .withBackgroundTaskInterval(Duration.ofMillis(500))
                .build();
        EngineThreads threads = EngineThreads.start(pools);
        EngineBroker engine = link == null
                ? EngineBroker.openInBackground(catalog, threads, settings, Journal.CLOCK)
                : EngineBroker.openInBackground(
                        catalog, threads, settings, Journal.CLOCK, new ClusterMember(link, name));
        EngineInternals.startFeatures(engine);
        return engine.forClients();
    }

    /** Keeps the node from storing or forwarding anything more. */
    void crash() {
        crashed = true;
        database.cutAll();
        if (link != null) {
            link.cut();
        }
    }

    /** Lets the threads of a replaced node end without waiting for their time-outs. The database fences what they still write. */
    void reconnectDatabase() {
        crashed = false;
    }

    void stop() throws IOException, ServletException {
        if (crashed) {
            broker.close(Duration.ZERO);
        }
        web.close();
        listeners.close();
        broker.close(Duration.ofSeconds(5));
        pools.close();
        database.close();
    }
}
