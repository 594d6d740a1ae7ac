package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.replay.feed.ReplayPlan;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayPreview;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Holds a replay to the number of discards that its caller has confirmed. The confirmed id keeps later messages, but an earlier one can
 * drop out of the replay after the preview, as when the log is trimmed or a subscription is removed.
 */
record DiscardLimit(EndpointConfig endpoint, ReplayBacklog backlog) {

    /** Returns the preview, or throws {@code NOT_ALLOWED} if it exceeds the limit. */
    ReplayPreview require(ReplayPreview preview) {
        if (preview.discardedMsgs() > backlog.maxDiscardedMsgs()) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED,
                    "waiting messages that the replay of " + endpoint.label() + " would discard",
                    preview.discardedMsgs(),
                    "the " + backlog.maxDiscardedMsgs() + " that were confirmed. Preview the replay again");
        }
        return preview;
    }

    /** Counts again. If only the replay saves some of the messages, a trim must fail it instead of moving its start past them. */
    ReplayPlan enforce(ReplayPlan plan, Supplier<ReplayPreview> count) {
        if (backlog.discardThroughMsgId() == 0 || backlog.maxDiscardedMsgs() == Long.MAX_VALUE) {
            return plan;
        }
        ReplayPreview preview = require(count.get());
        if (plan.startMsgId().isPresent() || preview.removedMsgs() == preview.discardedMsgs()) {
            return plan;
        }
        return new ReplayPlan(
                plan.endpointId(),
                plan.replayId(),
                plan.fromMsgId(),
                OptionalLong.of(preview.range().firstMsgId()),
                plan.throughMsgId(),
                plan.ratePerSecond(),
                plan.scope(),
                plan.byClient());
    }
}
