package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.VpnDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.OverflowPolicy;

/**
 * Decides how full an endpoint may get. An endpoint that discards its oldest messages accepts new ones even when it is full, and the oldest
 * are discarded right after the commit. Meanwhile it may exceed its quota by a bounded amount [ADR 9]. Used only by the committer thread.
 */
public final class OverflowControl {
    private final VpnDispatch dispatch;

    OverflowControl(VpnDispatch dispatch) {
        this.dispatch = dispatch;
    }

    /**
     * Returns the size up to which one work unit may fill an endpoint. If the endpoint discards its oldest messages, a
     * unit within the quota is accepted unless the backlog already exceeds the tolerated excess. Reservations evict nothing, so they have that
     * bound to themselves.
     *
     * @param draftBytes the bytes that the commit being built has added so far, without this unit
     */
    public long limitBytes(EndpointConfig endpoint, EndpointState state, long draftBytes) {
        long quotaBytes = endpoint.settings().maxSpoolBytes();
        if (!discardsOld(endpoint.settings()) || !canDiscard(endpoint)) {
            return quotaBytes;
        }
        long usedBytes = Math.max(0, usedBytes(state, draftBytes));
        boolean discardingLags = Math.max(state.sizeBytes(), state.reservedBytes()) + draftBytes
                > quotaBytes + quotaBytes / 10 + Committer.MAX_ENTRY_BYTES;
        return discardingLags ? quotaBytes : usedBytes + quotaBytes;
    }

    /** Requests the discarding of the oldest messages if a message that was just placed may have taken the endpoint over its quota. */
    static void placed(EndpointConfig endpoint, Draft draft) {
        EndpointState state = discardsOld(endpoint.settings()) ? draft.state().endpoint(endpoint.id()) : null;
        if (state != null
                && !state.replay().state().holdsBack()
                && usedBytes(state, draft.added(endpoint.id()).bytes)
                        > endpoint.settings().maxSpoolBytes()) {
            draft.markOverflowing(endpoint.id());
        }
    }

    private static long usedBytes(EndpointState state, long addedBytes) {
        return state.sizeBytes() + state.reservedBytes() + addedBytes;
    }

    public static boolean discardsOld(EndpointSettings settings) {
        return settings.overflowPolicy() == OverflowPolicy.DISCARD_OLD && !settings.isLastValueQueue();
    }

    private boolean canDiscard(EndpointConfig endpoint) {
        EndpointDispatch endpointDispatch = dispatch.endpoint(endpoint.id());
        return endpointDispatch != null && endpointDispatch.canDiscard();
    }
}
