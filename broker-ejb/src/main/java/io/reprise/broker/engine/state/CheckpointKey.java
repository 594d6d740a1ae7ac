package io.reprise.broker.engine.state;

import io.reprise.broker.model.publish.BranchId;

/** Identifies a part of the state that has its own checkpoint row [LOG.md L15]. */
sealed interface CheckpointKey {
    record ChunkKey(long endpointId, int generation, int lane, long base) implements CheckpointKey {}

    record TotalKey(long endpointId) implements CheckpointKey {}

    /** One message's {@link Note} on one endpoint. */
    record NoteKey(long endpointId, int generation, long msgId) implements CheckpointKey {}

    /** All rows of a dropped backlog. */
    record DroppedBacklogKey(long endpointId, int generation) implements CheckpointKey {}

    /** A block of {@link StoredKeys}, by its first message id. */
    record KeyBlockKey(KeyTable table, long base) implements CheckpointKey {}

    record PublisherKey(String publisherId) implements CheckpointKey {}

    record SessionKey(String sessionId) implements CheckpointKey {}

    record BranchKey(BranchId branch) implements CheckpointKey {}

    /** A full block of the {@code EntryIndex}. */
    record BlockKey(long firstCommitNo) implements CheckpointKey {}

    /** The summary of a {@code Segment}. */
    record SegmentKey(long firstCommitNo) implements CheckpointKey {}

    /** All rows of a deleted endpoint. */
    record DeletedEndpointKey(long endpointId) implements CheckpointKey {}
}
