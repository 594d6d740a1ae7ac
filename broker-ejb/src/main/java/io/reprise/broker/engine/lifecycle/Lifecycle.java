package io.reprise.broker.engine.lifecycle;

import io.reprise.broker.engine.cluster.ClusterMember;
import io.reprise.broker.engine.configuration.Configuration;
import io.reprise.broker.engine.configuration.EngineKeys;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.configuration.UpgradeKeys;
import io.reprise.broker.engine.server.ServerInternals;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.store.LibraryLogFilter;
import io.reprise.broker.engine.store.UpgradePolicy;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.engine.vpn.EngineThreads;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.EngineLocator;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.management.BacklogFile;
import io.reprise.broker.model.spi.management.Checklist;
import io.reprise.broker.model.spi.management.ServerHooks;
import io.reprise.broker.model.spi.testing.TestControl;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Local;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;

/**
 * Starts the broker with the server, and provides it to the other modules. This module is the first in the EAR, so this
 * bean and its datasource stop only after the adapter and all message-driven beans [LOG.md L29, WILDFLY.md 16].
 */
@Singleton
@Startup
@Local(EngineLocator.class)
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
@SuppressWarnings("NullAway.Init") // The container injects the fields before the first call.
public class Lifecycle implements EngineLocator {
    @Resource(lookup = "java:jboss/datasources/RepriseDS")
    private DataSource dataSource;

    @Resource
    private ManagedThreadFactory threadFactory;

    private ThreadPools pools;

    private BrokerSpi broker;
    private LibraryLogFilter logFilter;

    @PostConstruct
    void start() {
        Configuration configuration = Configuration.read(System.getProperties());
        EngineBroker engine = open(configuration);
        broker = engine.forClients();
        ServerInternals.check(ServerHooks.of(broker), dataSource);
        Checklist.of(broker).register("server", new ServerAdvice());
        engine.recordBacklog(BacklogFile.in(Path.of(System.getProperty("jboss.server.data.dir", "."))));
        String definitions = configuration.text(EngineKeys.DEFINITIONS_FILE);
        if (!definitions.isEmpty()) {
            engine.applyAtBoot(
                    Path.of(definitions),
                    OnConflict.valueOf(
                            configuration.text(EngineKeys.DEFINITIONS_CONFLICT).toUpperCase(Locale.ROOT)));
        }
    }

    private EngineBroker open(Configuration configuration) {
        EngineSettings settings = EngineSettings.from(configuration, System.getProperty("jboss.node.name", "server"));
        boolean hold = UpgradeKeys.holdsLevel(System.getProperties());
        Optional<ClusterMember> member = ServerCluster.member(settings.node());
        UpgradePolicy usual = member.isPresent() ? UpgradePolicy.ROLLING : UpgradePolicy.AUTOMATIC;
        Supplier<Database> connector = EngineBroker.databaseConnector(
                dataSource, DatabaseOptions.from(configuration).withUpgrade(hold ? UpgradePolicy.HOLD : usual));
        boolean testMode =
                ManagementFactory.getRuntimeMXBean().getInputArguments().contains(TestControl.JVM_OPTION);
        if (testMode && member.isPresent()) {
            throw BrokerException.refused(
                    ErrorCode.NOT_SUPPORTED, TestControl.JVM_OPTION, "on a node of a cluster", "on a single server");
        }
        pools = new ThreadPools(threadFactory);
        EngineThreads threads = EngineThreads.start(pools);
        logFilter = LibraryLogFilter.install();
        if (testMode) {
            SafeLogger.of(Lifecycle.class)
                    .log(System.Logger.Level.WARNING, "The broker is in test mode. Do not use it in production");
            return EngineBroker.openInBackgroundForTests(connector, threads, settings);
        }
        if (member.isEmpty()) {
            return EngineBroker.openInBackground(connector, threads, settings, InstantSource.system());
        }
        return EngineBroker.openInBackground(connector, threads, settings, InstantSource.system(), member.get());
    }

    /** The adapter has drained and closed the broker by now, unless it failed to start. */
    @PreDestroy
    void stop() {
        broker.close(Duration.ZERO);
        pools.close();
        logFilter.close();
    }

    @Override
    public BrokerSpi engine() {
        return broker;
    }
}
