package io.reprise.broker.engine.endpoint;

import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.model.topic.TopicName;
import org.jspecify.annotations.Nullable;

/**
 * Decides which topics a replay log records. The filters are kept in a routing table with a single endpoint, so
 * matching time does not depend on their number. A linear scan would be no faster for one filter, and far slower for
 * many. Used only by the committer thread.
 */
public final class LogFilter {
    private static final long LOG_ENDPOINT_ID = 1;

    private @Nullable ReplayLogConfig tableConfig;
    private RoutingTable table = new RoutingTable();

    /** Returns whether the replay log records a message on this topic, provided that it has room. */
    public boolean accepts(ReplayLogConfig log, TopicName topic) {
        // Any client may send to a temporary destination, which cannot be replayed anyway.
        return log.settings().ingressEnabled()
                && !topic.isTemporaryDestination()
                && (!log.settings().topicFilterEnabled()
                        || !table(log).match(topic).isEmpty());
    }

    private RoutingTable table(ReplayLogConfig log) {
        if (log != tableConfig) {
            table = new RoutingTable();
            table.addTopicEndpoint(LOG_ENDPOINT_ID, log.filters().filters());
            tableConfig = log;
        }
        return table;
    }
}
