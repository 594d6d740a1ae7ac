package io.reprise.broker.engine.history;

import java.time.Duration;

/** Limits how long a message history that cannot be written holds up checkpoints [LOG.md L33]. Not thread-safe. */
final class HistoryOutage {
    static final Duration MAX_TIME = Duration.ofMinutes(5);
    static final long MAX_LOG_BYTES = 256L << 20;

    private boolean failing;
    private long sinceMillis;
    private long sinceLogBytes;

    /**
     * Records a failed copy, and returns whether the outage has reached a limit.
     *
     * @param logBytes the running total of bytes appended to the log
     */
    boolean failed(long nowMillis, long logBytes) {
        if (!failing) {
            failing = true;
            sinceMillis = nowMillis;
            sinceLogBytes = logBytes;
        }
        return nowMillis - sinceMillis >= MAX_TIME.toMillis() || logBytes - sinceLogBytes >= MAX_LOG_BYTES;
    }

    void end() {
        failing = false;
    }
}
