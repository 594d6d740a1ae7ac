package io.reprise.broker.engine.live;

import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;

/** A subscriber's way through the subjects or the history, in pages. Between them, {@link Scans} reports what changes. */
sealed interface Scan permits SubjectScan, HistoryScan {
    List<TopicFilter> filters();

    boolean isFinished();

    /** Passes the next messages to the subscriber, if there are any among those that one page examines. */
    void selectPage(LiveLimits limits, long nowMillis);
}
