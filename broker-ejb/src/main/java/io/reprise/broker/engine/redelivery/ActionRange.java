package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.deliver.read.TimedSearch;
import org.jspecify.annotations.Nullable;

/**
 * The messages among which a bulk action chooses.
 *
 * @param group the ids of the dead letters of a group or a source; null for all of the endpoint's messages
 * @param throughMsgId the highest id to take
 */
record ActionRange(TimedSearch.@Nullable Batches<Long> group, long throughMsgId) {
    static final ActionRange ALL = new ActionRange(null, Long.MAX_VALUE);
}
