package io.reprise.broker.engine.state;

/** Receives the checkpoint rows that the current commit makes stale [LOG.md L15]. */
@FunctionalInterface
interface RowMarker {
    enum Change {
        CREATED,
        UPDATED,
        DELETED
    }

    void mark(CheckpointKey key, Change change);

    /** Always correct, but costs a statement even for a row that is created and deleted between two checkpoints. */
    default void mark(CheckpointKey key) {
        mark(key, Change.UPDATED);
    }
}
