package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.deliver.statistics.DispatchCounters;
import io.reprise.broker.engine.deliver.statistics.DispatchMetrics;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.model.endpoint.EndpointSettings;

/**
 * Counts the copies of a replay that have expired since a consumer last took or wanted a message. They keep their place in the
 * {@link ReplayWindow}, or a replay that nobody consumes would move its whole range to the dead message queue. Not thread-safe.
 */
final class ExpiredCopies {
    private int generation;
    private long acknowledged;
    /** The value of the endpoint's expiry counter at which the count is 0. */
    private long baseline;

    /**
     * @param copies the replay's copies on the endpoint, read before {@code metrics}
     * @param wanted whether a consumer has wanted a message since the last call
     */
    long count(EndpointReplay replay, long copies, EndpointSettings settings, DispatchMetrics metrics, boolean wanted) {
        DispatchCounters counters = metrics.counters();
        if (wanted || !settings.respectTtlEnabled()) {
            baseline = counters.expired();
        } else if (generation != replay.generation()) {
            // After a restart it is unknown why earlier copies have left, so they count as expired.
            long earlier = Math.min(replay.fedMsgs(), ReplayWindow.WITHOUT_CONSUMER) - copies;
            baseline = counters.expired() - Math.max(0, earlier);
        } else if (acknowledged != counters.acknowledged()) {
            baseline = counters.expired();
        }
        generation = replay.generation();
        acknowledged = counters.acknowledged();
        return counters.expired() - baseline;
    }
}
