package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.change.ConfigurationDraft;
import io.reprise.broker.engine.change.EndpointSteps;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.statistics.DispatchCounters;
import io.reprise.broker.engine.deliver.statistics.DispatchMetrics;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.SettingSources;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.redelivery.ConditionCheck;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.engine.state.Holdings;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.Idempotent;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A VPN's durable endpoints under a caller's access rules. A client owns what it creates. Each change is one database
 * transaction [LOG.md L6]. Thread-safe.
 */
record EngineEndpoints(CallScope scope) implements VpnEndpoints {

    @Override
    public EndpointView createEndpoint(
            EndpointKind kind, String name, EndpointSettings settings, List<TopicFilter> subscriptions) {
        scope.access().requireConnect(scope.directory());
        scope.requireSubscribe(subscriptions);
        rejectTemporary(kind, name, "creating");
        EndpointSettings owned =
                scope.caller().client() == null ? settings : settings.with(EndpointAttributes.OWNER, scope.username());
        EndpointSteps.requireValid(kind, name, owned);
        requireDeadLetterTarget(owned.deadMsgQueue());
        requireDeadLetterTarget(owned.expiryMsgQueue());
        return commitAndView(steps -> scope.caller().client() == null
                ? steps.createAsAdministrator(kind, name, owned, subscriptions)
                : steps.create(kind, name, owned, subscriptions));
    }

    @Override
    public boolean createEndpointIfAbsent(
            EndpointKind kind, String name, EndpointSettings settings, List<TopicFilter> subscriptions) {
        if (endpoint(kind, name).isPresent()) {
            return false;
        }
        return Idempotent.create(() -> createEndpoint(kind, name, settings, subscriptions));
    }

    @Override
    public EndpointView changeEndpoint(
            EndpointKind kind, String name, EndpointSettings settings, long expectedVersion) {
        EndpointConfig current = requireDurable(kind, name, Permission.MODIFY_TOPIC, "changing");
        if (!differsOnlyBySelector(current.settings(), settings)) {
            scope.access().requireOwner(scope.directory(), current);
        }
        EndpointSteps.requireValid(kind, name, settings);
        if (!settings.deadMsgQueue().equals(current.settings().deadMsgQueue())) {
            requireDeadLetterTarget(settings.deadMsgQueue());
        }
        if (!settings.expiryMsgQueue().equals(current.settings().expiryMsgQueue())) {
            requireDeadLetterTarget(settings.expiryMsgQueue());
        }
        String source = scope.caller().client() == null ? SettingSources.ADMINISTRATOR : SettingSources.APPLICATION;
        return commitAndView(steps -> steps.change(kind, current.name(), settings, expectedVersion, source));
    }

    /** Checks access to the dead message queue, so that dead-lettering cannot put messages on a queue that the caller may not use. */
    private void requireDeadLetterTarget(Optional<EndpointName> target) {
        target.filter(name -> !name.equals(EndpointName.DEAD_MESSAGE_QUEUE))
                .map(name -> scope.directory().byName(EndpointKind.QUEUE, name.text()))
                .ifPresent(queue -> scope.access().requireDeadLetterTarget(scope.directory(), queue));
    }

    /**
     * Returns whether the settings are equal, apart from a topic endpoint's selector. Like its topic, the selector
     * belongs to the subscription.
     */
    private static boolean differsOnlyBySelector(EndpointSettings current, EndpointSettings requested) {
        return current.kind() == EndpointKind.TOPIC_ENDPOINT
                ? current.with(EndpointAttributes.SELECTOR, requested.selector())
                        .equals(requested)
                : current.equals(requested);
    }

    @Override
    public void deleteEndpoint(EndpointKind kind, String name) {
        deleteEndpoint(kind, name, -1);
    }

    @Override
    public void deleteEndpoint(EndpointKind kind, String name, long expectedVersion) {
        scope.requirePermissionOnly(kind, name, Permission.DELETE);
        rejectTemporary(kind, name, "deleting");
        commit(steps -> steps.delete(kind, name, expectedVersion));
    }

    @Override
    public void addSubscription(EndpointKind kind, String name, TopicFilter filter) {
        requireDurable(kind, name, Permission.MODIFY_TOPIC, "subscribing");
        requireSubscribe(filter);
        commit(steps -> steps.subscribe(kind, name, filter));
    }

    @Override
    public void removeSubscription(EndpointKind kind, String name, TopicFilter filter) {
        EndpointConfig current = requireDurable(kind, name, Permission.MODIFY_TOPIC, "unsubscribing");
        if (filter.isException()) {
            // Removing a topic exception widens the other subscriptions.
            scope.requireSubscribe(current.subscriptions());
        }
        commit(steps -> steps.unsubscribe(kind, name, filter));
    }

    void setTopic(String topicEndpointName, TopicFilter topic) {
        requireDurable(EndpointKind.TOPIC_ENDPOINT, topicEndpointName, Permission.MODIFY_TOPIC, "subscribing");
        requireSubscribe(topic);
        commit(steps -> steps.setTopic(topicEndpointName, topic));
    }

    @Override
    public void requireSubscribe(TopicFilter filter) {
        scope.requireSubscribe(List.of(filter));
    }

    @Override
    public long purge(EndpointKind kind, String name) {
        return scope.host()
                .instance(RedeliverySpi.class)
                .messages(scope.caller(), kind, name)
                .delete("");
    }

    @Override
    public Optional<EndpointView> endpoint(EndpointKind kind, String name) {
        scope.access().requireConnect(scope.directory());
        // An alias must not make a request to create or replace a queue change another.
        EndpointConfig endpoint = scope.caller().client() == null
                ? scope.directory().byName(kind, name)
                : scope.directory().resolve(kind, name);
        return Optional.ofNullable(endpoint).map(EndpointConfig::view);
    }

    @Override
    public List<EndpointView> endpoints(EndpointKind kind, String afterName, int limit) {
        scope.access().requireAdministrator("listing endpoints");
        return scope.directory().page(kind, afterName, limit).stream()
                .map(EndpointConfig::view)
                .toList();
    }

    @Override
    public int endpointCount(EndpointKind kind) {
        scope.access().requireAdministrator("listing endpoints");
        return scope.directory().count(kind);
    }

    @Override
    public EndpointStatistics endpointStatistics(EndpointKind kind, String name) {
        VpnCore core = scope.core();
        EndpointConfig endpoint = scope.requirePermissionOnly(kind, name, Permission.READ_ONLY);
        EndpointDispatch dispatch = core.dispatchOf(endpoint);
        core.sends().awaitForStatistics(endpoint.id());
        return core.dispatch().betweenEntries(() -> statistics(dispatch, core.holdings(endpoint)));
    }

    @Override
    public EndpointHealth endpointHealth(EndpointKind kind, String name) {
        VpnEpoch epoch = scope.epoch();
        EndpointConfig endpoint = scope.requirePermissionOnly(kind, name, Permission.READ_ONLY);
        epoch.core().sends().awaitForStatistics(endpoint.id());
        return ConditionCheck.of(epoch, epoch.core().dispatchOf(endpoint));
    }

    private static EndpointStatistics statistics(EndpointDispatch dispatch, Holdings holdings) {
        DispatchMetrics stats = dispatch.metrics();
        DispatchCounters counters = stats.counters();
        EndpointSummary durable = dispatch.storedSummary();
        return new EndpointStatistics(
                holdings.live(),
                durable.sizeBytes(),
                stats.buffered(),
                stats.inFlight(),
                stats.inDoubt(),
                holdings.reserved(),
                stats.delayed(),
                stats.held(),
                stats.flows(),
                stats.activeFlows(),
                counters.accepted(),
                counters.acknowledged(),
                counters.redelivered(),
                counters.expired(),
                counters.undeliverable(),
                counters.consumerRejected(),
                counters.overflowed(),
                counters.retried(),
                counters.discarded(),
                counters.rejected(),
                durable.oldestMsgId(),
                durable.newestMsgId(),
                holdings.staged(),
                holdings.total());
    }

    private EndpointConfig requireDurable(EndpointKind kind, String name, Permission permission, String action) {
        EndpointConfig endpoint = scope.require(kind, name, permission);
        rejectTemporary(kind, name, action);
        return endpoint;
    }

    /** Temporary endpoints are managed only through the handles of their owners. */
    private static void rejectTemporary(EndpointKind kind, String name, String action) {
        if (EndpointName.isTemporary(name)) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED,
                    action + " " + EndpointConfig.label(kind, name),
                    "the name of a temporary endpoint",
                    "other names; the broker creates and deletes temporary endpoints");
        }
    }

    private void commit(Consumer<EndpointSteps> step) {
        ConfigurationDraft.commit(scope.core(), draft -> step.accept(new EndpointSteps(draft)));
    }

    private EndpointView commitAndView(Function<EndpointSteps, EndpointConfig> step) {
        return ConfigurationDraft.commitAndGet(scope.core(), draft -> step.apply(new EndpointSteps(draft)))
                .view();
    }
}
