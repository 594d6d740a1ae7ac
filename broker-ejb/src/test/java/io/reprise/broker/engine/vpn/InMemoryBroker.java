package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.commit.VpnCore;
import java.util.Objects;
import io.reprise.broker.engine.cluster.ClusterMember;
import io.reprise.broker.engine.cluster.InMemoryNetwork;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.store.InMemoryVpnCatalog;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.compat.BrokerAdapter;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.model.vpn.MessageVpn;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * The real engine on in-memory stores, for the tests of other modules. It starts with the default VPN; use {@link #broker()} to
 * create others, import definitions or install a credentials check. Needs a JSON-P provider, but neither Hibernate nor a driver.
 */
public final class InMemoryBroker implements AutoCloseable {
    private final ScheduledThreadPoolExecutor background = new ScheduledThreadPoolExecutor(4, InMemoryBroker::daemon);
    private final ExecutorService wakeUps = Executors.newCachedThreadPool(InMemoryBroker::daemon);
    private final Set<CompletableFuture<Void>> runningWakeUps = ConcurrentHashMap.newKeySet();
    private final AtomicLong startedWakeUps = new AtomicLong();
    private final List<InMemoryNetwork.Port> ports = new ArrayList<>();
    private final InMemoryVpnCatalog catalog;
    private final EngineSettings settings;
    private final InstantSource clock;
    private final EngineBroker broker;
    private final @Nullable EngineBroker linkedNode;

    private InMemoryBroker(InMemoryVpnCatalog catalog, EngineSettings settings, InstantSource clock) {
        this.catalog = catalog;
        this.settings = settings;
        this.clock = clock;
        background.setRemoveOnCancelPolicy(true);
        EngineThreads threads = clock instanceof SettableClock timer
                ? new EngineThreads(InMemoryBroker::daemon, background, this::wakeUp, timer)
                : new EngineThreads(InMemoryBroker::daemon, background, this::wakeUp);
        if (Boolean.getBoolean(OverLink.PROPERTY)) {
            catalog.owners().ownerSilence(Duration.ofMillis(480));
            catalog.owners().assumeHeartbeats();
            catalog.owners().silence("linked");
            InMemoryNetwork network = new InMemoryNetwork();
            broker = join(network, threads, settings);
            linkedNode = join(
                    network,
                    threads,
                    TestSettings.defaults("linked")
                            .withPublishTimeout(settings.publishTimeout())
                            .build());
        } else {
            broker = EngineBroker.open(() -> catalog, threads, settings, clock);
            linkedNode = null;
        }
    }

    private EngineBroker join(InMemoryNetwork network, EngineThreads threads, EngineSettings own) {
        InMemoryNetwork.Port port = network.port(own.node());
        ports.add(port);
        ClusterMember member = new ClusterMember(port, own.node(), workers -> task -> track(workers, task));
        EngineBroker node = EngineBroker.openSoon(() -> catalog, threads, own, clock, member);
        EngineInternals.startFeatures(node);
        InMemoryCluster.soon().until(() -> node.forClients().health().stream().allMatch(HealthCheck::up));
        return node;
    }

    /** Starts a broker on the system clock. Background tasks run every 50 ms. */
    public static InMemoryBroker start() {
        return start(InstantSource.system(), settings -> settings);
    }

    /** Starts a broker with changed settings. A {@link SettableClock} also drives the timers of delayed messages. */
    public static InMemoryBroker start(InstantSource clock, UnaryOperator<TestSettings> change) {
        TestSettings settings = TestSettings.defaults("test").withDutyInterval(Duration.ofMillis(50));
        return new InMemoryBroker(
                new InMemoryVpnCatalog(clock), change.apply(settings).build(), clock);
    }

    public BrokerSpi broker() {
        return linkedNode == null ? broker : linkedNode.forClients();
    }

    /** Returns the broker as an application sees it. */
    public Broker api() {
        return new BrokerAdapter(broker());
    }

    /** Returns the default VPN, without access control. */
    public MessageVpn vpn() {
        return api().vpn(Broker.DEFAULT_VPN);
    }

    /** Returns the administration of the default VPN. */
    public VpnAdministration administration() {
        return api().administration(Broker.DEFAULT_VPN);
    }

    /** Returns the alarms of the node that owns the VPNs, which raises those about endpoints. */
    public Alarms ownerAlarms() {
        return broker.shared(Alarms.class, Alarms::new);
    }

    /** Returns the current store of a VPN, for injecting database faults. */
    public InMemoryVpnStore store(String vpn) {
        return catalog.store(vpn);
    }

    /** Waits until everything submitted to the VPN so far is stored and applied. Does nothing if the VPN is not served. */
    public void flush(String vpn) {
        VpnCore core = EngineInternals.core(broker, vpn);
        if (core != null && linkedNode != null) {
            // Follows the earlier frames to the owner, and waits for its committer.
            broker().vpn(vpn).preparedBranches();
        } else if (core != null) {
            core.atBoundary(state -> true);
        }
    }

    /**
     * Waits until the wake-ups that the engine has triggered so far have run, and have crossed the link if there is one. Must not be
     * called from a wake-up.
     */
    public void awaitWakeUps() {
        long started;
        do {
            started = startedWakeUps.get();
            runningWakeUps.forEach(CompletableFuture::join);
            ports.forEach(InMemoryNetwork.Port::awaitDelivered);
        } while (!ports.isEmpty() && startedWakeUps.get() != started);
    }

    /** Fences the VPN's store and waits until the VPN is served again. This ends its flows and temporary endpoints. */
    public void reopen(String vpn) {
        VpnCore before = Objects.requireNonNull(EngineInternals.core(broker, vpn));
        store(vpn).takeOver();
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> {
            VpnCore now = EngineInternals.core(broker, vpn);
            return now != null && now != before;
        });
        if (linkedNode != null) {
            awaitWakeUps();
            flush(vpn); // returns when there is a new link
        }
    }

    private void wakeUp(Runnable task) {
        track(wakeUps, task);
    }

    private void track(Executor executor, Runnable task) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        executor.execute(() -> {
            try {
                task.run();
            } finally {
                done.complete(null);
            }
        });
        runningWakeUps.add(done);
        startedWakeUps.incrementAndGet();
        runningWakeUps.removeIf(CompletableFuture::isDone);
    }

    /** Stops this broker and starts another on the same stored data. */
    public InMemoryBroker restarted() {
        close();
        return new InMemoryBroker(catalog, settings, clock);
    }

    @Override
    public void close() {
        broker().close(Duration.ZERO);
        broker.close(Duration.ZERO);
        background.shutdownNow();
        wakeUps.shutdown();
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "in-memory-broker");
        thread.setDaemon(true);
        return thread;
    }
}
