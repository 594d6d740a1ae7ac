package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.ReplayScope;
import io.reprise.broker.engine.replay.feed.ReplayPlan;
import io.reprise.broker.engine.replay.feed.StartingRoutes;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRequest;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Holds a replay to the discards that its preview counted. The confirmed id keeps later messages, and an earlier one is safe only while
 * the replay selects it. The start therefore checks the {@link SparedMessages} again, and then needs the log and the routes to stay as checked.
 *
 * @param plan the plan to start. A trim fails it instead of moving its start past spared messages
 * @param refusal for the committer to ask at the start, with the endpoint's configuration of that moment
 */
record DiscardLimit(ReplayPlan plan, Function<EndpointConfig, Optional<Rejected>> refusal) {

    /** Throws {@code NOT_ALLOWED} if the replay would discard a message that its preview did not count. Blocks. */
    static DiscardLimit check(
            ReplayPreviewer previewer, EndpointConfig endpoint, ReplayPlan plan, ReplayRequest request) {
        if (SparedMessages.parse(request.backlog().discardCheck()).isEmpty()) {
            return new DiscardLimit(plan, current -> Optional.empty());
        }
        VpnCore core = previewer.core();
        StartingRoutes routes = new StartingRoutes(core);
        ReplayScope checked = core.callOnCommitter(state -> routes.fix(plan, endpoint));
        ReplayPreview preview = previewer.preview(endpoint, plan, request, false);
        return new DiscardLimit(
                plan.startMsgId().isPresent()
                        ? plan
                        : startingAt(plan, preview.range().firstMsgId()),
                current -> current.routingFilters().equals(endpoint.routingFilters())
                                && routes.fix(plan, current).equals(checked)
                        ? Optional.empty()
                        : Optional.of(outdated(endpoint)));
    }

    static Rejected outdated(EndpointConfig endpoint) {
        return new Rejected(
                ErrorCode.NOT_ALLOWED,
                "The replay of " + endpoint.label()
                        + " selects other messages than in its preview, as after a trim or a changed"
                        + " subscription, and could discard some that were not counted. Preview the replay again");
    }

    private static ReplayPlan startingAt(ReplayPlan plan, long msgId) {
        return new ReplayPlan(
                plan.endpointId(),
                plan.replayId(),
                plan.fromMsgId(),
                OptionalLong.of(msgId),
                plan.throughMsgId(),
                plan.ratePerSecond(),
                plan.scope(),
                plan.byClient());
    }
}
