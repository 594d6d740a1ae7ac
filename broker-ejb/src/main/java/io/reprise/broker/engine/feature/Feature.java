package io.reprise.broker.engine.feature;

import io.reprise.broker.model.spi.EngineLocator;
import io.reprise.broker.model.vpn.Caller;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The lifecycle that the Routing, Replay and Redelivery singletons (features) share. Between {@link #start} and
 * {@link #stop}, a feature runs its background work for every VPN that this server owns.
 *
 * @param <T> the business interface, which the subclass implements
 */
public abstract class Feature<T> {
    private final Class<T> type;
    private final Map<VpnEpoch, List<Runnable>> stopActions = new ConcurrentHashMap<>();
    private volatile @Nullable FeatureHost host;
    private volatile @Nullable OpeningWait opening;

    protected Feature(Class<T> type) {
        this.type = type;
    }

    /** Starts the feature without a container. */
    public void start(FeatureHost engine) {
        register(engine, type.cast(this));
    }

    /** @param reference the proxy through which other modules call the feature */
    protected void start(EngineLocator lifecycle, T reference) {
        opening = OpeningWait.of(lifecycle.engine());
        register(FeatureHost.of(lifecycle), reference);
    }

    private void register(FeatureHost engine, T reference) {
        host = engine;
        engine.add(type, this, reference);
    }

    /** Stops the background work. Calls still succeed. */
    public void stop() {
        host().unregister(type, this);
    }

    /** Waits while the broker opens. For an application's call, whose first argument is its caller; the broker's own modules never wait. */
    protected void awaitOpening(Object[] arguments) {
        Objects.requireNonNull(opening).await(((Caller) arguments[0]).vpnName());
    }

    /** Runs a business method that the container has intercepted: here on a single server, and at the VPN's owner in a cluster. */
    protected Object invokeAtOwner(Method method, Object[] arguments, Callable<Object> localCall) throws Exception {
        if (!host().isClustered()) {
            return localCall.call();
        }
        try {
            return type.getMethod(method.getName(), method.getParameterTypes()).invoke(host().router(type), arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception failure ? failure : e;
        }
    }

    /** Starts the background work for one VPN, without blocking, and returns the actions that stop it. */
    protected abstract List<Runnable> startWork(VpnEpoch epoch);

    protected FeatureHost host() {
        return Objects.requireNonNull(host, "The singleton has not started");
    }

    void onEpochStarted(VpnEpoch epoch) {
        stopActions.put(epoch, startWork(epoch));
    }

    void onEpochEnded(VpnEpoch epoch) {
        Optional.ofNullable(stopActions.remove(epoch)).ifPresent(actions -> actions.forEach(Runnable::run));
    }
}
