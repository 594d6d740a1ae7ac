package io.reprise.broker.it.release;

import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.store.UpgradePolicy;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.engine.vpn.EngineThreads;
import io.reprise.broker.it.suite.BrokerDatabase;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.UpgradeSpi;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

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

    /** Opens a copy of a dump. */
    static SampleBroker on(List<String> dump, UpgradePolicy policy) {
        return new SampleBroker(load(dump), policy);
    }

    /** A dump escapes the line breaks in its values, so only a statement ends a line with a semicolon. */
    private static BrokerDatabase load(List<String> dump) {
        TestSchema schema = TestSchema.create();
        try (Connection connection = schema.connect();
                Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            for (String sql : String.join("\n", dump).split(";\n", -1)) {
                if (!sql.isBlank()) {
                    statement.execute(sql);
                }
            }
            // The dumps keep message histories for a week, and are older than that.
            statement.execute("UPDATE vpn SET settings = JSON_REPLACE(settings, '$.msgHistoryExpireTime', 315360000)");
        } catch (SQLException failure) {
            throw new IllegalStateException("The dump cannot be loaded", failure);
        }
        return new BrokerDatabase(schema.jdbcUrl(), schema.user(), schema.password());
    }

    BrokerSpi broker() {
        return engine;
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
