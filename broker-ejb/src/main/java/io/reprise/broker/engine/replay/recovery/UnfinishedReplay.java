package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.store.RecoveryRow;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A single replay from a restore point that left work undone. Its row has the form of an incomplete recovery's, under a negative id.
 *
 * @param endpointIds its endpoint; none if its row is damaged
 */
record UnfinishedReplay(long id, Set<Long> endpointIds, long lossCommitNo, Map<Long, Long> supersededCommitNos)
        implements RedoRecord {

    UnfinishedReplay(long id, EndpointConfig endpoint, long beganCommitNo) {
        this(id, Set.of(endpoint.id()), beganCommitNo, Map.of());
    }

    static UnfinishedReplay of(RecoveryRow row) {
        StoredRecovery form = StoredRecovery.of(row);
        return new UnfinishedReplay(
                -row.recoveryId(), form.endpointIds(), form.lossCommitNo(), form.supersededCommitNos());
    }

    @Override
    public RecoveryRow toRow(String vpn) {
        return new StoredRecovery(
                        -id,
                        new RecoveryRequest("", EndpointNames.ALL, RecoveryOptions.KEEP_SENDS),
                        0,
                        new CommitRange(lossCommitNo, lossCommitNo),
                        endpointIds.stream().collect(Collectors.toMap(endpointId -> endpointId, endpointId -> 0)),
                        StoredRecovery.Progress.STOPPED.become(RecoveryState.INCOMPLETE, ""),
                        supersededCommitNos,
                        FreshStart.NONE)
                .toRow(vpn);
    }

    @Override
    public String label() {
        return "an unfinished replay";
    }

    @Override
    public boolean concerns(EndpointConfig endpoint) {
        return endpointIds.contains(endpoint.id());
    }

    @Override
    public boolean hasEnded() {
        return true;
    }

    @Override
    public boolean leftWork() {
        return true;
    }

    @Override
    public UnfinishedReplay withSuperseded(Map<Long, Long> commitNos) {
        return new UnfinishedReplay(id, endpointIds, lossCommitNo, commitNos);
    }
}
