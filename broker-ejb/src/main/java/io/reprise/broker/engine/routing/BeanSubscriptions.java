package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.change.ConfigurationDraft;
import io.reprise.broker.engine.change.EndpointSteps;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.BeanClaims;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.BeanFilters;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Makes a queue's subscriptions follow its beans' {@link BeanClaims}. A released subscription stays while a bound bean names it, as the old
 * version does during a rolling deployment, and the background task removes it afterwards. Thread-safe.
 */
public final class BeanSubscriptions implements BackgroundTask {
    private static final System.Logger LOG = SafeLogger.of(BeanSubscriptions.class);

    private final VpnCore core;

    /** The ids of the queues that may have released subscriptions. After a takeover, the beans' binds fill it again. Guarded by itself. */
    private final Set<Long> waiting = new HashSet<>();

    public BeanSubscriptions(VpnCore core) {
        this.core = core;
    }

    void subscribe(CallScope scope, String queueName, BeanFilters request) {
        EndpointConfig queue = scope.require(EndpointKind.QUEUE, queueName, Permission.CONSUME);
        scope.requireSubscribe(request.filters());
        BeanClaims before = queue.sources().beans();
        BeanClaims after = before.after(request, queue.subscriptions());
        boolean adds = !new HashSet<>(queue.subscriptions()).containsAll(request.filters());
        Set<TopicFilter> releases = new HashSet<>(after.released());
        releases.removeAll(before.released());
        if (adds || !releases.isEmpty()) {
            scope.require(EndpointKind.QUEUE, queueName, Permission.MODIFY_TOPIC);
        }
        if (releases.stream().anyMatch(TopicFilter::isException)) {
            // Removing a topic exception widens the other subscriptions.
            scope.requireSubscribe(queue.subscriptions().stream()
                    .filter(filter -> !releases.contains(filter))
                    .toList());
        }
        Set<TopicFilter> named = new HashSet<>(request.filters());
        if (!after.released().isEmpty()) {
            named.addAll(core.dispatchOf(queue).trouble().namedFilters());
        }
        if (adds || !after.equals(before) || !named.containsAll(after.released())) {
            logRemoval(queue, ConfigurationDraft.commitAndGet(core, draft -> {
                EndpointSteps steps = new EndpointSteps(draft);
                steps.subscribeBean(queue.name(), request);
                return steps.removeReleased(queue.name(), named);
            }));
        }
        synchronized (waiting) {
            waiting.add(queue.id());
        }
    }

    /** While nothing is bound, nothing shows which deployment will return, so the subscriptions wait for the next bind. */
    @Override
    public void runOnce() {
        for (EndpointConfig queue : queuesWithReleased()) {
            EndpointDispatch dispatch = core.dispatchOf(queue);
            Set<TopicFilter> named = dispatch.trouble().namedFilters();
            if (!dispatch.flows().isEmpty()
                    && !named.containsAll(queue.sources().beans().released())) {
                logRemoval(
                        queue,
                        ConfigurationDraft.commitAndGet(
                                core, draft -> new EndpointSteps(draft).removeReleased(queue.name(), named)));
            }
        }
    }

    private List<EndpointConfig> queuesWithReleased() {
        List<EndpointConfig> queues = new ArrayList<>();
        synchronized (waiting) {
            for (long id : List.copyOf(waiting)) {
                EndpointConfig queue = core.directory().byId(id);
                if (queue == null || queue.sources().beans().released().isEmpty()) {
                    waiting.remove(id);
                } else {
                    queues.add(queue);
                }
            }
        }
        return queues;
    }

    private void logRemoval(EndpointConfig queue, Set<TopicFilter> removed) {
        if (!removed.isEmpty()) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Removed the subscriptions {0} from {1} of VPN ''{2}'', because its beans have dropped them",
                    removed,
                    queue.label(),
                    core.store().vpn());
        }
    }
}
