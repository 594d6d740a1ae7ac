package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.model.store.RecoveryRow;
import java.util.Map;
import java.util.Set;

/** A row of the table {@code recovery}: an attempt to redo work, which may have left some as {@link LostWork}. */
sealed interface RedoRecord permits StoredRecovery, UnfinishedReplay {

    static RedoRecord of(RecoveryRow row) {
        return row.recoveryId() < 0 ? UnfinishedReplay.of(row) : StoredRecovery.of(row);
    }

    RecoveryRow toRow(String vpn);

    /** Returns its place among the records of its kind, counted from 1. */
    long id();

    String label();

    Set<Long> endpointIds();

    boolean concerns(EndpointConfig endpoint);

    boolean hasEnded();

    boolean leftWork();

    /** Returns the commit from which on backups lack that work. */
    long lossCommitNo();

    /** Returns, by endpoint id, the commit at which a redo from an older point took up that work. */
    Map<Long, Long> supersededCommitNos();

    RedoRecord withSuperseded(Map<Long, Long> commitNos);
}
