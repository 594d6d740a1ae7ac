package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.commit.CommitListener;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.store.VpnCatalog;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.Singletons;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.SynchronousReceiver;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/**
 * Opens and uses a VPN that does not exist, so that a real takeover finds its classes loaded and its queries translated. On a busy machine
 * these take several times as long as the takeover itself.
 */
final class TakeoverWarmUp {
    private static final System.Logger LOG = SafeLogger.of(TakeoverWarmUp.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String NAME = "warm-up";

    private TakeoverWarmUp() {}

    /** Blocks. A failure only makes the first takeover slower, so it is logged and not thrown. */
    static void run(VpnCatalog database, OwnedVpn.EngineContext context) {
        try {
            database.rehearseTakeover().ifPresent(store -> serve(store, context));
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "The warm-up failed, so the first takeover may be slow: " + e);
        }
    }

    private static void serve(VpnStore store, OwnedVpn.EngineContext context) {
        Map<String, VpnSupervisor> vpns = new ConcurrentHashMap<>();
        FeatureHost features = new FeatureHost(name -> Objects.requireNonNull(vpns.get(name)));
        EngineBroker.startFeatures(features);
        VpnSupervisor supervisor = new VpnSupervisor(
                store.vpn(),
                () -> store,
                new OwnedVpn.EngineContext(
                        withoutBackgroundTasks(context.threads()), context.settings(), context.clock(), features),
                new CommitCounters(),
                CommitListener.NONE);
        vpns.put(store.vpn(), supervisor);
        try {
            supervisor.openNow();
            publishAndConsume(features, Caller.management(store.vpn()));
        } finally {
            supervisor.stop(TIMEOUT);
        }
    }

    /** The tasks are scheduled on a pool that never gets a thread, because their writes would fail. */
    private static EngineThreads withoutBackgroundTasks(EngineThreads threads) {
        return new EngineThreads(
                threads.committers(),
                new ScheduledThreadPoolExecutor(0, task -> null),
                threads.wakeUps(),
                threads.timer(),
                threads.ownership(),
                threads.alarms());
    }

    private static void publishAndConsume(Singletons singletons, Caller caller) {
        RoutingSpi routing = singletons.routing();
        routing.endpoints(caller)
                .createEndpoint(
                        EndpointKind.QUEUE,
                        NAME,
                        EndpointSettings.clientCreated(EndpointKind.QUEUE),
                        List.of(TopicFilter.of(NAME)));
        VpnSpi vpn = routing.connect(caller);
        Message message = Message.to(TopicName.of(NAME)).text(NAME).build();
        vpn.commit(WorkUnit.publishing(message)).orThrow();
        try (ConsumerFlow flow =
                        singletons.redelivery().bindFlow(caller, new BindRequest(EndpointKind.QUEUE, NAME, NAME));
                ConsumerSession session = flow.openSession()) {
            Delivery delivery =
                    Objects.requireNonNull(new SynchronousReceiver(session).receive(TIMEOUT), "no delivery");
            BranchId branch = new BranchId(1, new byte[1], new byte[1]);
            vpn.prepare(branch, WorkUnit.acknowledging(delivery).publish(message))
                    .orThrow();
            vpn.commitPrepared(branch).orThrow();
        }
    }
}
