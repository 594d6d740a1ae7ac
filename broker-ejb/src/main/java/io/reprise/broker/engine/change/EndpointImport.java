package io.reprise.broker.engine.change;

import io.reprise.broker.engine.change.ImportPlanBuilder.ChangeTarget;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.SettingSources;
import io.reprise.broker.model.definition.AttributeChange;
import io.reprise.broker.model.definition.DefinitionNames;
import io.reprise.broker.model.definition.EndpointDefinition;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.PlannedAction;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Imports the endpoints of one VPN. It ignores temporary endpoints, and never deletes the default dead message queue.
 */
record EndpointImport(
        ConfigurationDraft draft, VpnDefinition definition, ImportOptions options, ImportPlanBuilder planBuilder) {
    private EndpointSteps steps() {
        return new EndpointSteps(draft);
    }

    void run() {
        for (EndpointKind kind : EndpointKind.values()) {
            List<EndpointDefinition> ofKind = definition.endpoints().stream()
                    .filter(endpoint -> endpoint.kind() == kind)
                    .toList();
            ofKind.forEach(this::importEndpoint);
            if (options.prune()) {
                Set<String> names = new HashSet<>();
                ofKind.forEach(endpoint -> names.add(endpoint.name()));
                draft.directory().page(kind, "", Integer.MAX_VALUE).stream()
                        .filter(endpoint -> !names.contains(endpoint.name()) && isPrunable(endpoint))
                        .forEach(this::delete);
            }
        }
    }

    private static boolean isPrunable(EndpointConfig endpoint) {
        return endpoint.isDefinition() && !isDeadMessageQueue(endpoint);
    }

    private static boolean isDeadMessageQueue(EndpointConfig endpoint) {
        return endpoint.kind() == EndpointKind.QUEUE && endpoint.name().equals(DeadMessageQueues.DEFAULT);
    }

    private static ChangeTarget changeTarget(EndpointKind kind, String name) {
        return new ChangeTarget(DefinitionNames.collection(kind), "", name, EndpointConfig.label(kind, name));
    }

    private void delete(EndpointConfig removed) {
        long messages = draft.holdings(removed).total();
        planBuilder.addDeletion(changeTarget(removed.kind(), removed.name()), messages, "on it");
        planBuilder.tryStep(() -> steps().delete(removed.kind(), removed.name(), -1));
    }

    private void importEndpoint(EndpointDefinition endpoint) {
        EndpointKind kind = endpoint.kind();
        EndpointConfig existing = draft.endpoint(kind, endpoint.name());
        ChangeTarget target = changeTarget(kind, endpoint.name());
        if (existing == null) {
            planBuilder.addChange(target, PlannedAction.CREATE);
            planBuilder.tryStep(
                    () -> steps().createAsGiven(kind, endpoint.name(), endpoint.settings(), endpoint.subscriptions()));
            planSubscriptions(endpoint, Set.of());
            return;
        }
        boolean hasInitialSettings = isDeadMessageQueue(existing) && DeadMessageQueues.areInitial(existing.settings())
                || kind == EndpointKind.QUEUE
                        && existing.sources().declared()
                        && !existing.sources().hasOverrides();
        boolean topicChanged = isTopicChanged(endpoint, existing);
        planBuilder.reconcile(target, hasInitialSettings, differences(endpoint, existing, topicChanged), () -> {
            steps().change(kind, endpoint.name(), endpoint.settings(), -1, SettingSources.ADMINISTRATOR);
            if (topicChanged) {
                resubscribe(endpoint, new TreeSet<>(endpoint.subscriptions()));
            }
        });
        if (!topicChanged) {
            importSubscriptions(endpoint, existing);
        }
    }

    private static List<AttributeChange> differences(
            EndpointDefinition endpoint, EndpointConfig existing, boolean topicChanged) {
        List<AttributeChange> differences = ImportPlanBuilder.differences(
                existing.settings().values(), endpoint.settings().values());
        if (topicChanged) {
            differences.add(new AttributeChange(
                    DefinitionNames.SUBSCRIPTIONS,
                    existing.subscriptions().get(0).text(),
                    endpoint.subscriptions().get(0).text()));
        }
        return differences;
    }

    /** A topic endpoint has one topic, so a different topic replaces its subscription instead of adding a second. */
    private static boolean isTopicChanged(EndpointDefinition endpoint, EndpointConfig existing) {
        return endpoint.kind() == EndpointKind.TOPIC_ENDPOINT
                && existing.subscriptions().size() == 1
                && endpoint.subscriptions().size() == 1
                && !existing.subscriptions().equals(endpoint.subscriptions());
    }

    private void importSubscriptions(EndpointDefinition endpoint, EndpointConfig existing) {
        TreeSet<TopicFilter> before = new TreeSet<>(existing.subscriptions());
        TreeSet<TopicFilter> after = planSubscriptions(endpoint, before);
        if (!after.equals(before)) {
            planBuilder.tryStep(() -> resubscribe(endpoint, after));
        }
        if (steps().keepSubscriptions(endpoint.kind(), endpoint.name(), endpoint.subscriptions())) {
            planBuilder.noteKeptSubscriptions();
        }
    }

    private void resubscribe(EndpointDefinition endpoint, TreeSet<TopicFilter> filters) {
        EndpointConfig current = Objects.requireNonNull(draft.endpoint(endpoint.kind(), endpoint.name()));
        steps().replaceSubscriptions(current, filters);
    }

    private TreeSet<TopicFilter> planSubscriptions(EndpointDefinition endpoint, Set<TopicFilter> before) {
        return planBuilder.mergeFilters(
                changeTarget(endpoint.kind(), endpoint.name()),
                DefinitionNames.SUBSCRIPTIONS,
                before,
                endpoint.subscriptions());
    }
}
