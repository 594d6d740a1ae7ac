package io.reprise.broker.it.release;

import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.store.UpgradePolicy;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.engine.vpn.EngineThreads;
import io.reprise.broker.it.suite.BrokerDatabase;
import io.reprise.broker.model.compat.BrokerAdapter;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.UpgradeSpi;
import java.time.Duration;
import java.time.InstantSource;

/** An engine that can hold its database's format level, which an {@code EmbeddedBroker} cannot. */
final class SampleBroker implements AutoCloseable {
    private final ThreadPools pools = new ThreadPools(Thread::new);
    private final EngineBroker engine;

    SampleBroker(BrokerDatabase database, UpgradePolicy policy) {
        DatabaseOptions options = DatabaseOptions.defaults().withUpgrade(policy);
        engine = EngineBroker.open(
                () -> Database.connect(database.url(), database.user(), database.password(), options),
                EngineThreads.start(pools),
                EngineSettings.defaults("sample"),
                InstantSource.system());
    }

    BrokerAdapter broker() {
        return new BrokerAdapter(engine);
    }

    FormatLevel level() {
        return UpgradeSpi.of(engine).level();
    }

    @Override
    public void close() {
        engine.close(Duration.ofSeconds(5));
        pools.close();
    }
}
