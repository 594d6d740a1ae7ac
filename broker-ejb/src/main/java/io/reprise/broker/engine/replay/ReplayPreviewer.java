package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRange;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Computes the preview of a replay from the metadata of the whole replay log. Not thread-safe. */
public record ReplayPreviewer(VpnCore core, LogReader log, ReplayLocator locator) {

    /** Returns the counts. They may or may not include messages that are published or acknowledged during the call. */
    public ReplayPreview preview(EndpointConfig endpoint, ReplayPlan plan, boolean topicFilterEnabled) {
        long lastMsgId = core.summary().lastMsgId();
        long throughMsgId = Math.min(plan.throughMsgId(), lastMsgId);
        ReplayRange range = locator.range(plan.fromMsgId(), throughMsgId);
        ReplaySelection selection = new ReplaySelection(core, endpoint, endpoint.routingFilters());
        long removed = countOnEndpoint(endpoint);
        Map<Long, Integer> aliases = core.callOnCommitter(state -> Optional.ofNullable(state.endpoint(endpoint.id()))
                .map(EndpointState::aliasesByRoot)
                .orElse(Map.of()));
        long matching = 0;
        long removedLogged = 0;
        long from = 0;
        boolean hasMore = true;
        while (hasMore) {
            LogReader.Page page = log.after(from, lastMsgId);
            for (MessageSlot slot : page.slots()) {
                boolean inRange = slot.msgId() > plan.fromMsgId() && slot.msgId() <= throughMsgId;
                matching += inRange && selection.selects(slot) ? 1 : 0;
                // A retried message has a new id, but a replay can deliver its logged original.
                int retried = aliases.getOrDefault(slot.msgId(), 0);
                removedLogged += retried > 0 && selection.selects(slot) ? retried : 0;
            }
            removedLogged += removed == 0 ? 0 : countOnEndpoint(endpoint, page.slots());
            from = page.scannedThroughMsgId();
            hasMore = !page.isLast();
        }
        return new ReplayPreview(range, matching, removed, Math.max(0, removed - removedLogged), topicFilterEnabled);
    }

    private long countOnEndpoint(EndpointConfig endpoint) {
        return core.callOnCommitter(state -> Optional.ofNullable(state.endpoint(endpoint.id()))
                .map(EndpointState::messages)
                .orElse(0L));
    }

    private long countOnEndpoint(EndpointConfig endpoint, List<MessageSlot> slots) {
        return core.callOnCommitter(state -> {
            EndpointState endpointState = state.endpoint(endpoint.id());
            return endpointState == null
                    ? 0L
                    : slots.stream()
                            .filter(slot -> endpointState.contains(slot.msgId()))
                            .count();
        });
    }
}
