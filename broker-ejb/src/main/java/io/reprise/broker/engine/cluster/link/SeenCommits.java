package io.reprise.broker.engine.cluster.link;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Detects commits that the database has lost: an epoch must open above every commit number of the epochs before it. Thread-safe. */
public final class SeenCommits {
    private long epoch;
    private long highest;
    private @Nullable String loss;

    synchronized void observe(long inEpoch, long openingCommitNo, long commitNo) {
        if (inEpoch > epoch) {
            if (openingCommitNo <= highest) {
                loss = "this node saw commit " + highest + " in epoch " + epoch + ", but epoch " + inEpoch
                        + " opened at commit " + openingCommitNo;
            }
            epoch = inEpoch;
            highest = openingCommitNo;
        }
        if (inEpoch == epoch) {
            highest = Math.max(highest, commitNo);
        }
    }

    /** Describes a loss that was detected since the last call. */
    public synchronized Optional<String> takeLoss() {
        Optional<String> found = Optional.ofNullable(loss);
        loss = null;
        return found;
    }
}
