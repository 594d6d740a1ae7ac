package io.reprise.broker.engine.log;

/** Groups consecutive log entries (one row per commit) into blocks. The index of the log is kept and checkpointed by block. */
public final class CommitBlock {
    /** The number of entries per block. It is a power of two, and each block starts at a multiple of it. */
    public static final int ENTRIES = 512;

    private CommitBlock() {}

    public static long blockStart(long commitNo) {
        return commitNo & -ENTRIES;
    }

    public static long blockEnd(long commitNo) {
        return blockStart(commitNo) + ENTRIES - 1;
    }
}
