package io.reprise.broker.engine.cluster.link;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Detects commits lost by the database: each new owner (epoch) must start above all commit numbers of earlier owners. Thread-safe. */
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
