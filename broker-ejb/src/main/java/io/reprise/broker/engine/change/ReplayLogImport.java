package io.reprise.broker.engine.change;

import io.reprise.broker.engine.change.ImportPlanBuilder.ChangeTarget;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.model.definition.DefinitionNames;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.PlannedAction;
import io.reprise.broker.model.definition.ReplayLogDefinition;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.TreeSet;

/** Imports a VPN's replay log. Used only by the committer thread. */
record ReplayLogImport(
        ConfigurationDraft draft, VpnDefinition definition, ImportOptions options, ImportPlanBuilder planBuilder) {
    private ReplayLogSteps steps() {
        return new ReplayLogSteps(draft);
    }

    /** Prunes the existing log first, because a VPN can have only one. */
    void run() {
        ReplayLogConfig existing = draft.replayLog();
        boolean isInDocument = existing != null
                && definition.replayLogs().stream().anyMatch(log -> log.name().equals(existing.name()));
        if (existing != null && !isInDocument && options.prune()) {
            delete(existing);
        }
        definition.replayLogs().forEach(this::importLog);
    }

    private static ChangeTarget changeTarget(String name) {
        return new ChangeTarget(DefinitionNames.REPLAY_LOGS, "", name, ReplayLogConfig.label(name));
    }

    private void delete(ReplayLogConfig removed) {
        long messages = draft.state().log().messages();
        planBuilder.addDeletion(changeTarget(removed.name()), messages, "in it");
        planBuilder.tryStep(() -> steps().delete(removed.name(), -1));
    }

    private void importLog(ReplayLogDefinition log) {
        ReplayLogConfig existing = draft.replayLog();
        if (existing == null || !existing.name().equals(log.name())) {
            planBuilder.addChange(changeTarget(log.name()), PlannedAction.CREATE);
            planBuilder.tryStep(() -> {
                steps().create(log.name(), log.settings());
                importFilters(log);
            });
            return;
        }
        planBuilder.reconcile(
                changeTarget(log.name()),
                false,
                ImportPlanBuilder.differences(
                        existing.settings().values(), log.settings().values()),
                () -> steps().change(log.name(), log.settings(), -1));
        importFilters(log);
    }

    private void importFilters(ReplayLogDefinition log) {
        ReplayLogConfig existing = draft.replayLog();
        if (existing == null || !existing.name().equals(log.name())) {
            return;
        }
        TreeSet<TopicFilter> before = new TreeSet<>(existing.filters().filters());
        TreeSet<TopicFilter> after = planBuilder.mergeFilters(
                changeTarget(log.name()), DefinitionNames.TOPIC_FILTERS, before, log.filters());
        if (!after.equals(before)) {
            steps().replaceFilters(existing, after);
        }
    }
}
