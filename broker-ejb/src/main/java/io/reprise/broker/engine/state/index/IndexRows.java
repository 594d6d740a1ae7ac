package io.reprise.broker.engine.state.index;

/** Tracks which checkpoint rows of the index must be written. Used only by the committer thread. */
public interface IndexRows {
    /** A block has filled, or its row must otherwise be in the next checkpoint. */
    void markFull(long firstCommitNo);

    /** Marks an entry's block as changed after the last commit. */
    void markBlockOf(long commitNo, long lastCommitNo);

    /** A segment was paged out or in. */
    void markSegment(long firstCommitNo);

    /** Whether a block from one commit to before another may differ from its row. */
    boolean hasUnwrittenBlock(long from, long end);
}
