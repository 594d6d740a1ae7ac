package io.reprise.broker.ra.server;

import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.ServerHook;
import io.reprise.broker.model.spi.management.ServerHooks;
import io.reprise.broker.model.spi.management.ServerHooks.Probe;
import io.reprise.broker.model.vpn.Broker;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** Checks the adapter's hooks when the server has booted, and repeats a check that failed until it passes. One thread at a time runs it. */
public final class AdapterHooks {
    private static final Duration BOOT_INTERVAL = Duration.ofMillis(250);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

    private final ServerHooks hooks;
    private final Alarms alarms;
    private final BiConsumer<Duration, Runnable> scheduler;
    private final Map<ServerHook, Probe> unproven = new EnumMap<>(ServerHook.class);

    private interface TransactionProbe {
        void run(Transaction transaction) throws Exception;
    }

    private AdapterHooks(BrokerSpi broker, BiConsumer<Duration, Runnable> scheduler, Probe artemis) {
        this.hooks = ServerHooks.of(broker);
        this.alarms = broker.shared(Alarms.class, Alarms::new);
        this.scheduler = scheduler;
        unproven.put(ServerHook.SERVICES, () -> ServerServices.value("jboss", "as", "server-controller"));
        unproven.put(ServerHook.MANAGEMENT_MODEL, ManagementResource::probe);
        unproven.put(ServerHook.CONTROLLER_STATE, ServerController::probe);
        unproven.put(ServerHook.TRANSACTION_RESOURCES, () -> inTransaction(this::probeResources));
        unproven.put(ServerHook.ROLLBACK_CALLER, () -> inTransaction(EnlistedResources::stackOfMark));
        unproven.put(ServerHook.TRANSACTION_LOG, NarayanaLog.OF_SERVER::probe);
        unproven.put(ServerHook.DATASOURCE_POOL, () -> new ServerPool(brokerDataSource()).probe());
        unproven.put(ServerHook.CONNECTION_LISTENER, AdapterHooks::probeListeners);
        unproven.put(ServerHook.XA_CONNECTION, XaConnectionHook::probe);
        unproven.put(ServerHook.MARIADB_DRIVER, () -> MariaDbDriver.probe(brokerDataSource()));
        unproven.put(ServerHook.AGROAL, AdapterHooks::probeAgroal);
        unproven.put(ServerHook.ADAPTER_REGISTRY, ArtemisAdapter::probe);
        unproven.put(ServerHook.ARTEMIS, artemis);
    }

    /** Starts the checks, unless another adapter of the broker has, or there is no server. They end with the scheduler. */
    public static void start(BrokerSpi broker, BiConsumer<Duration, Runnable> scheduler, Probe artemis) {
        AdapterHooks own = new AdapterHooks(broker, scheduler, artemis);
        if (ServerServices.isInServer() && broker.shared(AdapterHooks.class, () -> own) == own) {
            scheduler.accept(Duration.ZERO, own::runOnce);
        }
    }

    private void runOnce() {
        if (ServerController.isBooting()) {
            scheduler.accept(BOOT_INTERVAL, this::runOnce);
            return;
        }
        unproven.entrySet().removeIf(each -> hooks.check(each.getKey(), each.getValue()));
        if (!unproven.isEmpty()) {
            scheduler.accept(RETRY_INTERVAL, this::runOnce);
        }
    }

    /** The transaction has no resource, so its commit writes nothing. */
    private static void inTransaction(TransactionProbe probe) throws Exception {
        TransactionManager manager =
                Objects.requireNonNull(ServerNaming.transactionManager(), "The server has no transaction manager");
        manager.begin();
        try {
            probe.run(manager.getTransaction());
        } finally {
            manager.commit();
        }
    }

    private void probeResources(Transaction transaction) throws Exception {
        if (EnlistedResources.isJts(transaction)) {
            alarms.raise(
                    AlarmCode.JTS_UNSUPPORTED,
                    Broker.DEFAULT_VPN,
                    "WildFly",
                    "The transactions subsystem has jts=true.",
                    InstantSource.system().instant());
        } else {
            Synchronizations.probe(transaction, (TransactionSynchronizationRegistry)
                    ServerNaming.lookup("java:jboss/TransactionSynchronizationRegistry"));
        }
        EnlistedResources.probe(transaction);
    }

    private static void probeListeners() throws ReflectiveOperationException, NamingException {
        ConnectionHook.probe(brokerDataSource());
        UserTransactionHook.probe(brokerDataSource());
    }

    private static void probeAgroal() throws ReflectiveOperationException {
        if (ManagementResource.ROOT
                .find("subsystem=datasources-agroal")
                .findAny()
                .isPresent()) {
            ConnectionHook.probeAgroal();
            ServerPool.probeAgroal();
        }
    }

    /** Stands in for the applications' datasources, which may not exist yet. No connection is taken from it. */
    private static DataSource brokerDataSource() throws NamingException {
        return (DataSource) ServerNaming.lookup("java:jboss/datasources/RepriseDS");
    }
}
