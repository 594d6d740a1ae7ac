package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.replay.point.StoredPoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The work that a cancelled or incomplete recovery or single replay has left undone. Later backups lack it as the tables do, and so stay exact until a redo
 * from an older point <em>supersedes</em> that recovery [LOG.md L48].
 */
record LostWork(RedoRecord attempt) {

    /** How much the restore points depend on a recovery's row, in rising order. */
    enum Relevance {
        NONE,
        CAN_BE_SUPERSEDED,
        BREAKS_A_POINT
    }

    /** Whether the endpoint's tables still lack the work. */
    boolean standsOn(EndpointConfig endpoint) {
        return attempt.leftWork()
                && attempt.concerns(endpoint)
                && !attempt.supersededCommitNos().containsKey(endpoint.id());
    }

    /** Whether a redo from this position can bring the work back. */
    boolean isAfter(long pointCommitNo) {
        return pointCommitNo < attempt.lossCommitNo();
    }

    /** Whether the point's backup lacks the work, and the endpoint's tables have got it back since. */
    boolean breaks(StoredPoint point, long endpointId) {
        return !isAfter(point.commitNo())
                && point.commitNo() < attempt.supersededCommitNos().getOrDefault(endpointId, 0L);
    }

    Relevance relevanceTo(List<StoredPoint> points) {
        if (attempt.supersededCommitNos().keySet().stream()
                .anyMatch(endpointId -> points.stream().anyMatch(point -> breaks(point, endpointId)))) {
            return Relevance.BREAKS_A_POINT;
        }
        boolean stands =
                attempt.leftWork() && !attempt.supersededCommitNos().keySet().containsAll(attempt.endpointIds());
        return stands && isAfterAny(points) ? Relevance.CAN_BE_SUPERSEDED : Relevance.NONE;
    }

    boolean isAfterAny(List<StoredPoint> points) {
        return points.stream().anyMatch(point -> isAfter(point.commitNo()));
    }

    String gap() {
        return "the backup was taken between " + attempt.label()
                + " and a redo from an older point, so the result may lack work or repeat it";
    }

    String warning() {
        return "The backup may lack work that " + attempt.label()
                + " left undone. Only a point from before that loss can bring it back.";
    }

    RedoRecord supersededOn(EndpointConfig endpoint, long commitNo) {
        Map<Long, Long> superseded = new HashMap<>(attempt.supersededCommitNos());
        superseded.put(endpoint.id(), commitNo);
        return attempt.withSuperseded(superseded);
    }
}
