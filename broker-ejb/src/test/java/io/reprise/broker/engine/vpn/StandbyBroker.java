package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.fixture.BrokerThreads;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.ScheduledExecutorService;
import org.awaitility.Awaitility;

/** A broker on a database whose default VPN is owned by another broker. It stands by for that VPN. */
final class StandbyBroker implements AutoCloseable {
    private final BrokerThreads factory = new BrokerThreads("standing by");
    private final ScheduledExecutorService threads = factory.newPool(4);
    final EngineBroker broker;

    StandbyBroker(String url) {
        DatabaseOptions options = DatabaseOptions.defaults().withLiveOwnerWait(Duration.ofMillis(100));
        MariaDbServer server = MariaDbServer.shared();
        Database database = Database.connect(url, server.user(), server.password(), options);
        broker = EngineBroker.openInBackground(
                () -> database,
                new EngineThreads(factory, threads, threads),
                EngineSettings.defaults("standing by"),
                InstantSource.system());
        EngineBroker.startFeatures(FeatureHost.of(() -> broker));
        Awaitility.await()
                .ignoreExceptions()
                .until(() -> broker.administration(Broker.DEFAULT_VPN).vpn().version() > 0);
    }

    @Override
    public void close() {
        factory.brokerStopping();
        broker.close(Duration.ZERO);
        threads.shutdownNow();
    }
}
