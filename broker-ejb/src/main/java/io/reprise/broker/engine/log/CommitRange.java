package io.reprise.broker.engine.log;

/** Consecutive entries of the log, by their inclusive commit numbers. */
public record CommitRange(long first, long last) {
    public boolean contains(long commitNo) {
        return commitNo >= first && commitNo <= last;
    }
}
