package io.reprise.broker.ra.environment;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * The beans that are activated but have not yet tried to subscribe. Beans bind in the background, so deployments and new connections wait
 * for them; otherwise a bean would miss what is published just after a start or a deployment. Thread-safe.
 */
public final class PendingSubscriptions {
    private static final System.Logger LOG = SafeLogger.of(PendingSubscriptions.class);

    private final Map<Object, String> pending = new ConcurrentHashMap<>();
    private final Waiters connections;
    private final Waiters deployments;

    PendingSubscriptions() {
        this(Duration.ofSeconds(5), Duration.ofSeconds(20));
    }

    PendingSubscriptions(Duration connectionWait, Duration deploymentWait) {
        connections = new Waiters("New connections", connectionWait);
        deployments = new Waiters("Deployments", deploymentWait);
    }

    public void add(Object activation, String name) {
        pending.put(activation, name);
    }

    public synchronized void remove(Object activation) {
        pending.remove(activation);
        connections.overdue.remove(activation);
        deployments.overdue.remove(activation);
        notifyAll();
    }

    public boolean isEmpty() {
        return pending.isEmpty();
    }

    /** Holds a new connection back until the beans that are pending now have tried to subscribe. */
    public void await() {
        if (!isEmpty()) {
            await(connections);
        }
    }

    /** Like {@link #await()}, with a longer limit. */
    public void awaitInDeployment() {
        await(deployments);
    }

    /** While a bean is overdue, nobody waits again. Otherwise an outage would delay a deployment once for each of its beans. */
    private synchronized void await(Waiters waiters) {
        Map<Object, String> awaited = new HashMap<>(pending);
        BooleanSupplier mayProceed = () -> {
            awaited.keySet().retainAll(pending.keySet());
            return awaited.isEmpty() || !waiters.overdue.isEmpty();
        };
        Uninterruptibly.awaitCondition(this, mayProceed, waiters.limit.toNanos());
        if (!mayProceed.getAsBoolean()) {
            waiters.overdue.addAll(awaited.keySet());
            notifyAll();
            LOG.log(
                    System.Logger.Level.WARNING,
                    waiters.name + " no longer wait for " + awaited.values() + ", which could not subscribe within "
                            + waiters.limit.toSeconds()
                            + " s. The beans keep trying, and miss what is published before their subscription exists");
        }
    }

    private record Waiters(String name, Duration limit, Set<Object> overdue) {
        Waiters(String name, Duration limit) {
            this(name, limit, new HashSet<>());
        }
    }
}
