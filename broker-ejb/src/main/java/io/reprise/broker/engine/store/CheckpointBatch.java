package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.Checkpoint;
import java.util.List;

/**
 * The rows that one checkpoint transaction writes and deletes.
 *
 * @param checkpoint the VPN's checkpoint row, whose {@code tail_from} is the oldest commit that is not fully
 *     checkpointed [LOG.md L15]
 * @param upserts entities of {@code io.reprise.broker.model.store} to insert or replace by key
 * @param deletes entities to delete if they exist; only their keys are used
 * @param deletedEndpoints endpoints whose checkpoint rows are all deleted before the upserts
 * @param droppedBacklogs backlogs whose rows are all deleted before the upserts
 */
public record CheckpointBatch(
        Checkpoint checkpoint,
        List<Object> upserts,
        List<Object> deletes,
        List<Long> deletedEndpoints,
        List<DroppedBacklog> droppedBacklogs) {
    public record DroppedBacklog(long endpointId, int generation) {}
}
