package io.reprise.broker.engine.cluster;

/** One period (epoch) in which this node owns a VPN. Equal values denote the same epoch. Thread-safe, and never blocks. */
public interface OwnedEpoch {
    long epoch();

    long openingCommitNo();

    long lastCommitNo();

    boolean hasPreparedBranches();

    /** Returns whether the epoch has permanently stopped accepting work. */
    boolean isEnding();

    /** Returns whether the epoch is ending or draining. Work that it then rejects can go to the next owner. */
    boolean isDeparting();

    /** Whether the VPN cannot be served because its data is damaged. */
    boolean isDamaged();
}
