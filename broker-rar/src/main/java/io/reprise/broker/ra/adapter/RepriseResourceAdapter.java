package io.reprise.broker.ra.adapter;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.settings.Quantities;
import io.reprise.broker.model.spi.EngineLocator;
import io.reprise.broker.model.spi.artemis.GenericAcceptors;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.artemis.ArtemisServer;
import io.reprise.broker.ra.artemis.DeclarationWatch;
import io.reprise.broker.ra.artemis.EmbeddedArtemis;
import io.reprise.broker.ra.artemis.QueueOperations;
import io.reprise.broker.ra.core.drain.DrainWatch;
import io.reprise.broker.ra.decision.DecisionWatch;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.AdapterEnvironmentProvider;
import io.reprise.broker.ra.environment.CachedThreads;
import io.reprise.broker.ra.environment.DeliveryThreads;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.environment.PendingSubscriptions;
import io.reprise.broker.ra.environment.ServerTransactions;
import io.reprise.broker.ra.environment.WorkManagerExecutor;
import io.reprise.broker.ra.environment.XaOverlap;
import io.reprise.broker.ra.inbound.ActivationWatch;
import io.reprise.broker.ra.inbound.InboundDelivery;
import io.reprise.broker.ra.inbound.RepriseActivationSpec;
import io.reprise.broker.ra.inbound.advice.BeanAdvice;
import io.reprise.broker.ra.inbound.application.ServerApplications;
import io.reprise.broker.ra.server.AdapterHooks;
import io.reprise.broker.ra.server.ApplicationDataSources;
import io.reprise.broker.ra.server.ArtemisAdapter;
import io.reprise.broker.ra.server.NarayanaLog;
import io.reprise.broker.ra.server.ServerController;
import io.reprise.broker.ra.server.ServerNaming;
import io.reprise.broker.ra.shared.SharedDataSource;
import io.reprise.broker.ra.shared.SharingSettings;
import io.reprise.broker.ra.wire.WireSettings;
import io.reprise.broker.ra.xa.SlotWriter;
import jakarta.resource.NotSupportedException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.ResourceAdapterInternalException;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.naming.NamingException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * The resource adapter [JCA 2.1 §5.3]. It starts after the engine's EJBs and stops before them, and uses the plain
 * object that they provide [WILDFLY.md 16]. It is called on container threads. Each start creates all state anew and
 * nothing is static, so that a server reload works [WILDFLY.md 23].
 */
public class RepriseResourceAdapter implements ResourceAdapter, AdapterEnvironmentProvider {
    private static final Logger LOG = SafeLogger.of(RepriseResourceAdapter.class);

    private String drainTimeout = "PT30S";
    private @Nullable Running running;

    private record Running(
            WorkManagerExecutor executor,
            CachedThreads threads,
            AdapterEnvironment environment,
            InboundDelivery inbound,
            ActivationWatch watch,
            ApplicationDataSources dataSources,
            QueueOperations queueOperations,
            @Nullable SharedDataSource sharedDataSource) {}

    @Override
    public synchronized void start(BootstrapContext context) throws ResourceAdapterInternalException {
        parseDrainTimeout();
        WireSettings wire = readSettings(() -> WireSettings.read(System.getProperties()));
        Optional<SharingSettings> sharing = readSettings(SharingSettings::ofSenders);
        readSettings(XaOverlap.ENABLED::read);
        boolean hooksConnections = readSettings(ServerTransactions.HOOK_CONNECTIONS::read);
        readSettings(ServerApplications.REDEPLOY::read);
        int ceiling = readSettings(() -> DeliveryThreads.readCeiling(System.getProperties()));
        try {
            WorkManagerExecutor executor = new WorkManagerExecutor(context);
            ServerTransactions transactions = ServerTransactions.of(context.getTransactionSynchronizationRegistry());
            EngineAccess engine = new EngineAccess(executor, () -> {
                EngineLocator locator = locator();
                // Before any client gets the engine, or its first queue would miss the server's settings.
                DeclarationWatch.start(locator.engine(), executor, InstantSource.system());
                DrainWatch.start(locator.engine(), executor, InstantSource.system());
                AdapterHooks.start(locator.engine(), executor::schedule, EmbeddedArtemis::probe);
                BeanAdvice.register(locator.engine());
                ServerApplications.register(locator.engine(), executor::execute);
                DecisionWatch.start(locator.engine(), transactions, executor);
                return locator;
            });
            CachedThreads threads = new CachedThreads(executor);
            DeliveryThreads deliveries =
                    new DeliveryThreads(ceiling, threads, executor, reached -> reportCeiling(engine, reached));
            AdapterEnvironment environment =
                    new AdapterEnvironment(engine, executor, deliveries, transactions, InstantSource.system());
            InboundDelivery inbound = new InboundDelivery(
                    environment, ServerNaming::lookup, ArtemisAdapter.isRedirected() ? ArtemisAdapter::activate : null);
            SharedDataSource forSenders = sharing.map(settings -> SharedDataSource.ofSenders(
                            settings, () -> ServerNaming.lookup(settings.jndiName()), environment))
                    .orElse(null);
            ApplicationDataSources dataSources =
                    new ApplicationDataSources(transactions.manager(), executor::execute, hooksConnections);
            engine.whenAvailable(shared -> {
                dataSources.serve(shared.branches());
                shared.branches().setEndListenerIfAbsent(dataSources::inspect);
            });
            running = new Running(
                    executor,
                    threads,
                    environment,
                    inbound,
                    new ActivationWatch(
                            inbound, environment, new ArtemisServer()::snapshot, dataSources::findDataSources),
                    dataSources,
                    QueueOperations.start(engine::broker, executor),
                    forSenders);
            Optional.ofNullable(forSenders).ifPresent(dataSource -> dataSource.start(refusal -> {}));
            engine.whenAvailable(
                    shared -> GenericAcceptors.of(engine.broker()).setModel(ArtemisServer::hasGenericAcceptor));
            if (wire.isEnabled()) {
                engine.whenAvailable(shared -> executor.execute(() ->
                        shared.startListeners(() -> WireProtocols.start(engine.broker(), wire, WildFlyHost.find()))));
            }
            engine.whenAvailable(shared -> shared.branches()
                    .onePhaseCommits()
                    .setHostIfAbsent(new WildFlyTransactions(
                            shared.alarms(), executor, environment.clock(), NarayanaLog.OF_SERVER)));
            engine.open();
        } catch (UnavailableException e) {
            throw new ResourceAdapterInternalException("the server provides no timer", e);
        }
        LOG.log(Level.INFO, "the adapter has started");
    }

    private static void reportCeiling(EngineAccess engine, Optional<String> reached) {
        engine.whenAvailable(shared -> shared.alarms()
                .set(
                        AlarmCode.DELIVERY_THREADS_EXHAUSTED,
                        Broker.DEFAULT_VPN,
                        reached.map(detail -> Map.of("beans", detail)).orElse(Map.of()),
                        InstantSource.system().instant()));
    }

    @Override
    public void stop() {
        Running stopping;
        synchronized (this) {
            stopping = running;
            running = null;
        }
        if (stopping == null) {
            return;
        }
        stopping.queueOperations().stop();
        stopping.inbound().stopAll();
        Optional.ofNullable(stopping.sharedDataSource()).ifPresent(SharedDataSource::stop);
        stopping.environment().engine().close(Quantities.duration(drainTimeout));
        stopping.dataSources().stop();
        stopping.executor().stop();
        stopping.threads().stop();
        LOG.log(Level.INFO, "the adapter has stopped");
    }

    @Override
    public void endpointActivation(MessageEndpointFactory factory, ActivationSpec spec) throws ResourceException {
        if (!(spec instanceof RepriseActivationSpec repriseSpec)) {
            throw new NotSupportedException("activation spec " + spec.getClass().getName() + ", allowed: "
                    + RepriseActivationSpec.class.getName());
        }
        Running current = requireRunning();
        current.dataSources().findDataSources();
        current.inbound().activateOrReport(factory, repriseSpec);
        current.watch().restart();
        if (ServerController.isCertainlyRunning()) {
            // A booting server needs this thread to start the broker [WILDFLY.md 57].
            current.environment().engine().pendingSubscriptions().ifPresent(PendingSubscriptions::awaitInDeployment);
        }
    }

    @Override
    public void endpointDeactivation(MessageEndpointFactory factory, ActivationSpec spec) {
        Running current = runningOrNull();
        if (current != null) {
            current.inbound().deactivate(factory, spec);
        }
    }

    /** Returns one resource for each VPN, for XA recovery. An adapter that has not started returns none. */
    @Override
    public XAResource[] getXAResources(ActivationSpec[] specs) throws ResourceException {
        Running current = runningOrNull();
        return current == null ? new XAResource[0] : current.inbound().recoveryResources(specs);
    }

    @Override
    public AdapterEnvironment environment() {
        Running current = runningOrNull();
        if (current == null) {
            throw new BrokerException(ErrorCode.VPN_STARTING, "the adapter has not started");
        }
        return current.environment();
    }

    @Override
    public @Nullable SlotWriter sharedDataSource() {
        Running current = runningOrNull();
        return current == null ? null : current.sharedDataSource();
    }

    /** Returns how long a stop waits for running deliveries, as an ISO 8601 duration. */
    public String getDrainTimeout() {
        return drainTimeout;
    }

    public void setDrainTimeout(String value) {
        drainTimeout = value;
    }

    /** Adapters are equal if their configuration is equal [JCA 2.1 §19.4.2]. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RepriseResourceAdapter that && drainTimeout.equals(that.drainTimeout);
    }

    @Override
    public int hashCode() {
        return drainTimeout.hashCode();
    }

    private synchronized @Nullable Running runningOrNull() {
        return running;
    }

    private Running requireRunning() throws ResourceException {
        Running current = runningOrNull();
        if (current == null) {
            throw new UnavailableException("the adapter has not started");
        }
        return current;
    }

    private Duration parseDrainTimeout() throws ResourceAdapterInternalException {
        try {
            return Quantities.duration(drainTimeout);
        } catch (IllegalArgumentException e) {
            throw new ResourceAdapterInternalException(
                    "drainTimeout '" + drainTimeout + "', allowed: a duration such as 30s or PT30S", e);
        }
    }

    private static <T> T readSettings(Supplier<T> reader) throws ResourceAdapterInternalException {
        try {
            return reader.get();
        } catch (BrokerException e) {
            throw new ResourceAdapterInternalException(e.getMessage(), e);
        }
    }

    private static EngineLocator locator() throws NamingException {
        return (EngineLocator) ServerNaming.lookup(EngineLocator.JNDI_NAME);
    }
}
