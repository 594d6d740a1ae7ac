package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.deliver.statistics.DispatchMetrics;
import io.reprise.broker.model.endpoint.EndpointSettings;

/**
 * Decides how many copies of logged messages a replay adds to its endpoint. It normally stays one window ahead of the
 * consumers. It exceeds the window for a consumer that has nothing to take, because the existing copies may not match
 * its selector, or be delayed, undeliverable or in a prepared XA branch.
 *
 * @param copies the replay's copies on the endpoint, in any state
 * @param expired the {@link ExpiredCopies}, which still count
 * @param starved whether a consumer could take a message and none is available to it
 */
record ReplayWindow(EndpointSettings settings, DispatchMetrics stats, long copies, long expired, boolean starved) {
    static final int WITHOUT_CONSUMER = 1_000;
    private static final int MAX_PER_FLOW = 100_000;
    private static final int STEP_BEYOND_WINDOW = 1_000;

    /** @param maxReady how many copies may wait for a consumer to take them */
    int room(long maxReady) {
        long size = stats.activeFlows() == 0
                ? WITHOUT_CONSUMER
                : Math.min(MAX_PER_FLOW, settings.maxDeliveredUnackedMsgsPerFlow()) * stats.activeFlows();
        long room;
        if (starved) {
            room = copies < size ? size - copies : STEP_BEYOND_WINDOW;
        } else {
            // A few large steps cost less than many small ones.
            long used = copies + expired;
            room = used > size / 2 ? 0 : Math.min(size - used, maxReady - ready());
        }
        return (int) Math.max(0, Math.min(ReplayBatch.MAX_MESSAGES, room));
    }

    private long ready() {
        return Math.max(0, copies - stats.inFlight() - stats.inDoubt() - stats.held() - stats.delayed());
    }

    /** Describes the copies for an alarm. */
    String describe() {
        return copies + " replayed messages are on the endpoint (" + stats.inFlight() + " unacknowledged, "
                + stats.delayed() + " delayed, " + stats.held() + " held, " + stats.inDoubt() + " in doubt, "
                + ready() + (starved ? " not selected by a waiting consumer)" : " not received)");
    }
}
