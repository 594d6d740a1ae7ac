package io.reprise.broker.engine.change;

import io.reprise.broker.engine.commit.ConfigurationPlan;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointEntities;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.EndpointCreated;
import io.reprise.broker.engine.log.Effect.EndpointDeleted;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.store.ConfigurationWrites;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.store.SubscriptionEntity;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Plans the creation, change or deletion of one endpoint. Used only by the committer thread. */
final class EndpointChangePlanner {
    private final VpnCore core;
    private final String vpn;

    EndpointChangePlanner(VpnCore core) {
        this.core = core;
        this.vpn = core.store().vpn();
    }

    ConfigurationPlan plan(Difference<EndpointConfig> difference, VpnState state, long nowMillis) {
        EndpointConfig before = difference.before();
        EndpointConfig after = difference.after();
        if (before == null) {
            return after == null ? ConfigurationPlan.NOTHING : planCreation(after);
        }
        return after == null ? planDeletion(before) : planChange(before, after, state, nowMillis);
    }

    private ConfigurationPlan planCreation(EndpointConfig created) {
        return new ConfigurationPlan(
                List.of(new EndpointCreated(created.id())),
                writes -> {
                    writes.insert(EndpointEntities.toEntity(vpn, created));
                    created.subscriptions().forEach(filter -> writes.insert(row(created, filter)));
                },
                () -> {
                    core.directory().put(created);
                    core.dispatch().added(created);
                    EndpointEntities.addRoutes(created, core.routing());
                });
    }

    private ConfigurationPlan planDeletion(EndpointConfig removed) {
        return new ConfigurationPlan(
                List.of(new EndpointDeleted(removed.id())),
                writes -> {
                    removed.subscriptions().forEach(filter -> writes.delete(row(removed, filter)));
                    writes.delete(EndpointEntities.toEntity(vpn, removed));
                },
                () -> {
                    core.routing().remove(removed.id());
                    core.directory().remove(removed);
                    core.dispatch().removed(removed);
                });
    }

    private ConfigurationPlan planChange(EndpointConfig before, EndpointConfig after, VpnState state, long nowMillis) {
        List<TopicFilter> removed = without(before.subscriptions(), after.subscriptions());
        List<TopicFilter> added = without(after.subscriptions(), before.subscriptions());
        // A queue's replay continues with the subscriptions that it started with. Changing a topic endpoint's topic
        // ends its replay.
        boolean topicModified = after.kind() == EndpointKind.TOPIC_ENDPOINT && !(removed.isEmpty() && added.isEmpty());
        List<Effect> effects = topicModified
                ? ReplayFailureEffects.topicModified(state.endpoint(after.id()), after, nowMillis)
                : List.of();
        return new ConfigurationPlan(effects, writes -> write(writes, after, removed, added), () -> {
            removed.forEach(filter -> core.routing().unsubscribe(after.id(), filter));
            added.forEach(filter -> core.routing().subscribe(after.id(), filter));
            core.directory().put(after);
            core.dispatch().reconfigured(after);
        });
    }

    private void write(
            ConfigurationWrites writes, EndpointConfig after, List<TopicFilter> removed, List<TopicFilter> added) {
        writes.update(EndpointEntities.toEntity(vpn, after));
        removed.forEach(filter -> writes.delete(row(after, filter)));
        added.forEach(filter -> writes.insert(row(after, filter)));
    }

    private static List<TopicFilter> without(List<TopicFilter> all, List<TopicFilter> others) {
        Set<TopicFilter> excluded = new HashSet<>(others);
        return all.stream().filter(filter -> !excluded.contains(filter)).toList();
    }

    private SubscriptionEntity row(EndpointConfig endpoint, TopicFilter filter) {
        return new SubscriptionEntity(vpn, endpoint.id(), filter.text());
    }
}
