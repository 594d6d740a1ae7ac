package io.reprise.broker.engine.feature;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.EngineLocator;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.Singletons;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Connects the running {@link Feature} singletons with the VPNs that this server owns; either may start first. Thread-safe. */
public final class FeatureHost implements Singletons {
    private final Function<String, LocalVpn> vpns;
    private final Map<Class<?>, Object> references = new ConcurrentHashMap<>();
    private final Map<Class<?>, Object> instances = new ConcurrentHashMap<>();
    private final Map<Class<?>, Object> routers = new ConcurrentHashMap<>();
    private final List<Feature<?>> running = new ArrayList<>();
    private final List<VpnEpoch> epochs = new ArrayList<>();
    private final Map<VpnEpoch, FeatureHost> pinned = new HashMap<>();
    private final NodeApplications applications = new NodeApplications();
    private final TransactionManagers transactionManagers = new TransactionManagers();
    private final XaServers xaServers = new XaServers(transactionManagers);
    private final NodeCommits commits = new NodeCommits(transactionManagers, xaServers);
    private volatile Instrumentation instrumentation = Instrumentation.NONE;

    /** @param vpns finds a VPN by name, or throws */
    public FeatureHost(Function<String, LocalVpn> vpns) {
        this.vpns = vpns;
    }

    /** Returns the host of the engine that the start-up singleton created. */
    public static FeatureHost of(EngineLocator lifecycle) {
        return lifecycle.engine().shared(FeatureHost.class, () -> {
            throw new IllegalStateException("The broker has no engine");
        });
    }

    /** Resolves the caller's VPN and access rules. */
    public CallScope scope(Caller caller) {
        return scope(caller, vpns.apply(caller.vpnName()));
    }

    public CallScope scope(Caller caller, LocalVpn vpn) {
        return new CallScope(this, caller, vpn, vpn.accesses().of(caller.client()));
    }

    @Override
    public RoutingSpi routing() {
        return reference(RoutingSpi.class);
    }

    @Override
    public Replay replay() {
        return reference(Replay.class);
    }

    @Override
    public RedeliverySpi redelivery() {
        return reference(RedeliverySpi.class);
    }

    /** Returns a singleton as other modules call it: through the container, while there is one. */
    public <T> T reference(Class<T> type) {
        T reference = find(references, type);
        return reference instanceof Feature<?> ? type.cast(routers.getOrDefault(type, reference)) : reference;
    }

    /** Sends the calls on a singleton's {@link #reference} to a router, which calls the {@link #instance} of each VPN's owner. */
    public <T> void routeThrough(Class<T> type, T router) {
        routers.put(type, router);
    }

    public boolean isClustered() {
        return !routers.isEmpty();
    }

    <T> T router(Class<T> type) {
        return find(routers, type);
    }

    /** Whether all three singletons have started. */
    public boolean hasStarted() {
        return instances.size() == 3;
    }

    /** Returns a singleton as a plain object, for calls within the engine. */
    public <T> T instance(Class<T> type) {
        return find(instances, type);
    }

    private static <T> T find(Map<Class<?>, Object> singletons, Class<T> type) {
        Object found = singletons.get(type);
        if (found == null) {
            throw new BrokerException(
                    ErrorCode.VPN_STARTING,
                    "The " + type.getSimpleName().replace("Spi", "") + " singleton has not started");
        }
        return type.cast(found);
    }

    synchronized <T> void add(Class<T> type, Feature<T> feature, T reference) {
        running.add(feature);
        epochs.forEach(feature::onEpochStarted);
        instances.put(type, feature);
        references.put(type, reference);
    }

    synchronized <T> void unregister(Class<T> type, Feature<T> feature) {
        references.put(type, feature);
        running.remove(feature);
        epochs.forEach(feature::onEpochEnded);
    }

    public NodeApplications applications() {
        return applications;
    }

    public TransactionManagers transactionManagers() {
        return transactionManagers;
    }

    public XaServers xaServers() {
        return xaServers;
    }

    public NodeCommits commits() {
        return commits;
    }

    public Instrumentation instrumentation() {
        return instrumentation;
    }

    /** Must be called before any VPN opens. */
    public void instrument(Instrumentation testMode) {
        instrumentation = testMode;
    }

    /** Returns the VPNs that are served now. */
    public synchronized List<VpnEpoch> epochs() {
        return List.copyOf(epochs);
    }

    /**
     * Returns singletons whose calls stay in one epoch, and so fail after its end instead of reaching the next. They run no background
     * work, and are kept until that end.
     *
     * @param startFeatures starts them on a new host
     */
    public synchronized Singletons within(LocalVpn vpn, VpnEpoch epoch, Consumer<FeatureHost> startFeatures) {
        FeatureHost host = pinned.get(epoch);
        if (host == null) {
            LocalVpn fixed = new PinnedVpn(vpn, epoch);
            host = new FeatureHost(name -> fixed);
            startFeatures.accept(host);
            if (epochs.contains(epoch)) {
                pinned.put(epoch, host);
            }
        }
        return host;
    }

    public synchronized void epochStarted(VpnEpoch epoch) {
        epochs.add(epoch);
        running.forEach(feature -> feature.onEpochStarted(epoch));
    }

    public synchronized void epochEnded(VpnEpoch epoch) {
        epochs.remove(epoch);
        pinned.remove(epoch);
        running.forEach(feature -> feature.onEpochEnded(epoch));
    }
}
