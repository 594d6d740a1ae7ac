package io.reprise.broker.engine.cluster;

/** An ownership epoch of a VPN on this node. Equal values denote the same epoch. Thread-safe, and never blocks. */
public interface OwnedEpoch {
    long epoch();

    long openingCommitNo();

    long lastCommitNo();

    boolean hasPreparedBranches();

    /** Whether the epoch has stopped taking work, which is final. */
    boolean isEnding();

    /** Whether the epoch is ending, or is draining its deliveries before it ends. What it refuses then can go to the next owner. */
    boolean isDeparting();

    /** Whether the VPN cannot be served because its data is damaged. */
    boolean isDamaged();
}
