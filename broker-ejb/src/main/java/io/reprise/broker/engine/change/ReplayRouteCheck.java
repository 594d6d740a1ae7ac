package io.reprise.broker.engine.change;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.RouteFinder;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnSummary;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import java.util.Map;

/**
 * Refuses a change of routes under a replay that started at format level 1, and so could not store them. It would skip messages of the
 * backlog that it replaces [LOG.md L23]. Used only by the committer thread.
 */
record ReplayRouteCheck(ConfigurationDraft draft) implements Runnable {

    @Override
    public void run() {
        if (VpnSummary.of(draft.state()).runningReplays() == 0) {
            return;
        }
        for (EndpointState endpoint : draft.state().endpoints()) {
            EndpointReplay replay = endpoint.replay();
            EndpointConfig before = draft.directory().byId(endpoint.id());
            if (before != null && replay.state().holdsBack() && replay.scope().routes() == null) {
                check(before, replay.filters().stream().map(TopicFilter::of).toList());
            }
        }
    }

    private void check(EndpointConfig before, List<TopicFilter> filters) {
        EndpointConfig after = draft.endpoint(before.kind(), before.name());
        if (after == null || after.id() != before.id()) {
            return;
        }
        RouteFinder current = new RouteFinder(draft.directory().objects(), Map.of(), this::existsNow);
        RouteFinder changed = new RouteFinder(draft.objects(), Map.of(), this::existsAfterwards);
        if (!current.unstoredRoutesTo(before, filters).equals(changed.unstoredRoutesTo(after, filters))) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "The change would alter which messages the running replay of " + before.label()
                            + " selects. Wait for the replay or cancel it. This applies only to a replay from before the upgrade");
        }
    }

    private boolean existsNow(String queue) {
        return draft.directory().byName(EndpointKind.QUEUE, queue) != null;
    }

    /** A temporary queue must be able to end with its connection. */
    private boolean existsAfterwards(String queue) {
        return EndpointName.isTemporary(queue) ? existsNow(queue) : draft.endpoint(EndpointKind.QUEUE, queue) != null;
    }
}
