package io.reprise.broker.engine.deliver;

import java.util.function.LongConsumer;

/**
 * From delivery to what keeps replays going. What is there to be told is said once, before anyone is served; until then nobody is.
 * Thread-safe.
 */
public final class ReplayLink {
    private volatile LongConsumer steps = endpointId -> {};

    /** Says who is told that an endpoint's replay may go on, or has changed: on any thread, the committer's too, so it only hands over. */
    public void onStep(LongConsumer told) {
        steps = told;
    }

    void step(long endpointId) {
        steps.accept(endpointId);
    }
}
