package io.reprise.broker.engine.replay.point;

import io.reprise.broker.model.replay.RestorePoint;
import java.util.List;
import java.util.Map;

/**
 * Where a backup stands in the log.
 *
 * @param commitNo the last commit whose acknowledgements the backup contains
 * @param savedMsgIds by endpoint id, the published ids that it contains although they are acknowledged in later commits
 */
record PointPosition(RestorePoint.Source source, long commitNo, long timeMillis, Map<Long, List<Long>> savedMsgIds) {
    List<Long> savedOn(long endpointId) {
        return savedMsgIds.getOrDefault(endpointId, List.of());
    }
}
