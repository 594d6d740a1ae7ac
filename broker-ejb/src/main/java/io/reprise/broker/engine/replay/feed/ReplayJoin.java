package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.commit.OverflowControl;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.redo.EndpointRedo;
import io.reprise.broker.engine.log.Redo;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.replay.ReplayState;

/**
 * Decides whether a replay that has added its whole range may release the messages that wait behind it. On an endpoint that discards its
 * oldest messages, they must not push out the replay's copies [LOG.md L21]. Used only by the committer thread.
 */
public final class ReplayJoin {
    private ReplayJoin() {}

    /** Returns whether only the join remains to be done. */
    public static boolean isPending(EndpointReplay replay) {
        return replay.state() == ReplayState.ACTIVE && replay.cursorMsgId() >= replay.throughMsgId();
    }

    /**
     * Returns whether the endpoint would discard messages after the join.
     *
     * @param addedBytes the net bytes that the commit being built adds to it
     */
    static boolean overflows(EndpointSettings settings, EndpointState state, long addedBytes) {
        long keptBytes = state.replay().scope().keepsBacklog() ? state.setAsideBytes() : 0;
        return OverflowControl.discardsOld(settings)
                && state.sizeBytes() + keptBytes + state.postponedBytes() + state.reservedBytes() + addedBytes
                        > settings.maxSpoolBytes();
    }

    /** Returns whether the other messages could overtake or remove the copies of a replay in the order of consumption [LOG.md L45]. */
    static boolean disturbsRedo(EndpointDispatch dispatch, EndpointState state) {
        Redo redo = state.replay().scope().redo();
        if (redo == null || !isPending(state.replay())) {
            return false;
        }
        EndpointSettings settings = dispatch.config().settings();
        long firstKept = state.firstSetAsideMsgId();
        return redo.isRecovery()
                || settings.respectMsgPriorityEnabled()
                || settings.isLastValueQueue()
                || OverflowControl.discardsOld(settings)
                || !EndpointRedo.of(dispatch).isInIdOrderBefore(firstKept == 0 ? Long.MAX_VALUE : firstKept);
    }
}
