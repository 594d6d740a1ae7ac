package io.reprise.broker.engine.change;

import io.reprise.broker.engine.change.ImportPlanBuilder.ChangeTarget;
import io.reprise.broker.model.definition.PlannedAction;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import java.util.TreeSet;

/** Imports the subscriptions of an endpoint or the filters of a replay log. Stateless. */
final class FilterImport {
    private FilterImport() {}

    /** Returns the filters after the import, and adds the action on each filter to the plan. */
    static TreeSet<TopicFilter> merge(
            String collection,
            String ownerLabel,
            String owner,
            TreeSet<TopicFilter> before,
            List<TopicFilter> imported,
            boolean prune,
            ImportPlanBuilder planBuilder) {
        TreeSet<TopicFilter> after = new TreeSet<>(before);
        for (TopicFilter filter : imported) {
            boolean isNew = after.add(filter);
            planBuilder.addChange(
                    changeTarget(collection, ownerLabel, owner, filter),
                    isNew ? PlannedAction.CREATE : PlannedAction.UNCHANGED);
        }
        if (prune) {
            TreeSet<TopicFilter> removed = new TreeSet<>(before);
            imported.forEach(removed::remove);
            removed.forEach(filter ->
                    planBuilder.addChange(changeTarget(collection, ownerLabel, owner, filter), PlannedAction.DELETE));
            after.removeAll(removed);
        }
        return after;
    }

    private static ChangeTarget changeTarget(String collection, String ownerLabel, String owner, TopicFilter filter) {
        return new ChangeTarget(collection, owner, filter.text(), "'" + filter.text() + "' of " + ownerLabel);
    }
}
