package io.reprise.broker.engine.log;

import io.reprise.broker.model.forwarding.SinceLevel;

/** Consecutive entries of the log, by their inclusive commit numbers. */
@SinceLevel(2)
public record CommitRange(long first, long last) {
    public boolean contains(long commitNo) {
        return commitNo >= first && commitNo <= last;
    }
}
