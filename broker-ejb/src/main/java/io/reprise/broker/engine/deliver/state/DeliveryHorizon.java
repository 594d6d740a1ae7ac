package io.reprise.broker.engine.deliver.state;

import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.state.EndpointState;

/**
 * Tracks the delivery horizon: per priority, the highest message id that may reach an application without a prior log
 * write [LOG.md L24]. A write is required for messages above the horizon, for those that have failed before, and for
 * suspect ones. A message is suspect if it was below the horizon when the broker crashed, and so may have been
 * delivered. Guarded by the {@code DispatchMonitor}.
 */
public final class DeliveryHorizon {
    /** When deliveries come within this many ids of the horizon, it is advanced in the background. */
    private static final int ADVANCE_MARGIN_IDS = 500;

    private final long[] reserved = new long[Lanes.PRIORITIES];
    private final long[] suspectUpTo = new long[Lanes.PRIORITIES];
    private final long[] requested = new long[Lanes.PRIORITIES];

    /** Loads the recovered horizons. No message after {@code lastMsgId} can have been delivered before. */
    public void load(EndpointState state, long lastMsgId) {
        for (int priority = 0; priority < Lanes.PRIORITIES; priority++) {
            reserved[priority] = state.horizon(priority);
            suspectUpTo[priority] = Math.min(lastMsgId, state.suspectUpTo(priority));
        }
    }

    /** Advances the horizon to a value that has been stored in the log. */
    public void advance(int priority, long msgId) {
        reserved[priority] = Math.max(reserved[priority], msgId);
    }

    public boolean isSuspect(int priority, long msgId) {
        return msgId <= suspectUpTo[priority];
    }

    public boolean isBeyond(int priority, long msgId) {
        return msgId > reserved[priority];
    }

    /** Returns whether the horizon should be advanced in the background. Returns true only once for each advance. */
    public boolean shouldAdvance(int priority, long msgId) {
        if (msgId + ADVANCE_MARGIN_IDS <= Math.max(reserved[priority], requested[priority])) {
            return false;
        }
        requested[priority] = msgId + 2 * ADVANCE_MARGIN_IDS;
        return true;
    }
}
