package io.reprise.broker.engine.change;

import io.reprise.broker.model.definition.AttributeChange;
import io.reprise.broker.model.definition.DefinitionProblem;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.definition.PlannedAction;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Collects the planned changes and the problems of one VPN's import, and applies the conflict policy. Not thread-safe.
 */
final class ImportPlanBuilder {
    private final String vpn;
    private final ImportOptions options;
    private final List<PlannedChange> changes = new ArrayList<>();
    private final List<DefinitionProblem> problems = new ArrayList<>();
    private boolean keepsSubscriptions;

    ImportPlanBuilder(String vpn, ImportOptions options) {
        this.vpn = vpn;
        this.options = options;
    }

    /**
     * The object that a planned change applies to.
     *
     * @param owner the name of the parent object; empty if the parent is the VPN
     * @param label names the object in error messages
     */
    record ChangeTarget(String collection, String owner, String name, String label) {
        ChangeTarget child(String childCollection, TopicFilter filter) {
            return new ChangeTarget(childCollection, name, filter.text(), "'" + filter.text() + "' of " + label);
        }
    }

    void addChange(ChangeTarget target, PlannedAction action, List<AttributeChange> attributes, long messages) {
        changes.add(new PlannedChange(
                vpn, target.collection(), target.owner(), target.name(), action, attributes, messages));
    }

    void addChange(ChangeTarget target, PlannedAction action) {
        addChange(target, action, List.of(), 0);
    }

    /** Plans a deletion, which is a problem if it loses messages and the options do not allow that. */
    void addDeletion(ChangeTarget target, long messages, String where) {
        addChange(target, PlannedAction.DELETE, List.of(), messages);
        if (messages > 0 && !options.pruneMessages()) {
            addProblem(
                    ErrorCode.NOT_ALLOWED,
                    "deleting " + target.label() + ": " + messages + " messages " + where
                            + "; allowed: none, or pruneMessages");
        }
    }

    /** Plans the action on each filter of an endpoint or a replay log, and returns its filters after the import. */
    TreeSet<TopicFilter> mergeFilters(
            ChangeTarget owner, String collection, Set<TopicFilter> before, List<TopicFilter> imported) {
        TreeSet<TopicFilter> after = new TreeSet<>(before);
        for (TopicFilter filter : imported) {
            addChange(
                    owner.child(collection, filter),
                    after.add(filter) ? PlannedAction.CREATE : PlannedAction.UNCHANGED);
        }
        if (options.prune()) {
            TreeSet<TopicFilter> removed = new TreeSet<>(before);
            imported.forEach(removed::remove);
            removed.forEach(filter -> addChange(owner.child(collection, filter), PlannedAction.DELETE));
            after.removeAll(removed);
        }
        return after;
    }

    void addProblem(ErrorCode code, String text) {
        problems.add(new DefinitionProblem(code, "VPN '" + vpn + "': " + text));
    }

    /** Runs a step, and records its rejection as a problem. */
    void tryStep(Runnable step) {
        try {
            step.run();
        } catch (BrokerException refusal) {
            addRejection(refusal);
        }
    }

    void addRejection(BrokerException refusal) {
        addProblem(refusal.code(), String.valueOf(refusal.getMessage()));
    }

    static List<AttributeChange> differences(AttributeValues from, AttributeValues to) {
        Map<String, Object> currentValues = from.toMap();
        List<AttributeChange> differences = new ArrayList<>();
        to.toMap().forEach((name, value) -> {
            Object before = currentValues.get(name);
            if (before != null && !before.equals(value)) {
                differences.add(new AttributeChange(name, before, value));
            }
        });
        return differences;
    }

    /**
     * Plans the action for an existing object according to the conflict policy, and runs {@code change} if the object
     * is to be changed.
     *
     * @param hasInitialSettings whether the object still has the settings that the broker created it with; changing it
     *     is then not a conflict
     */
    void reconcile(ChangeTarget target, boolean hasInitialSettings, List<AttributeChange> attributes, Runnable change) {
        if (attributes.isEmpty()) {
            addChange(target, PlannedAction.UNCHANGED);
        } else if (hasInitialSettings || options.onConflict() == OnConflict.REPLACE) {
            addChange(target, PlannedAction.CHANGE, attributes, 0);
            tryStep(change);
        } else if (options.onConflict() == OnConflict.KEEP) {
            addChange(target, PlannedAction.KEEP, attributes, 0);
        } else {
            addChange(target, PlannedAction.CONFLICT, attributes, 0);
            addProblem(ErrorCode.ALREADY_EXISTS, describeConflict(target, attributes));
        }
    }

    private static String describeConflict(ChangeTarget target, List<AttributeChange> attributes) {
        return target.label() + " exists with other settings: "
                + attributes.stream()
                        .map(each -> each.name() + " = " + each.from() + ", in the document " + each.to())
                        .collect(Collectors.joining("; "));
    }

    void noteKeptSubscriptions() {
        keepsSubscriptions = true;
    }

    VpnImportPlan build() {
        return new VpnImportPlan(List.copyOf(changes), List.copyOf(problems), keepsSubscriptions);
    }
}
