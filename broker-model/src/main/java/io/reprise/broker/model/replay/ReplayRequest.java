package io.reprise.broker.model.replay;

/**
 * The range and rate of a replay.
 *
 * @param from the start of the range
 * @param to the end of the range
 * @param ratePerSecond the maximum number of messages added to the endpoint per second, 1–1,000,000; 0 for as fast as
 *     they are consumed. It does not limit the newly published messages that follow the range
 */
public record ReplayRequest(ReplayStart from, ReplayEnd to, int ratePerSecond) {
    public static final int MAX_RATE_PER_SECOND = 1_000_000;

    /** Returns a request to replay from {@code start} to the end of the log, without a rate limit. */
    public static ReplayRequest from(ReplayStart start) {
        return new ReplayRequest(start, new ReplayEnd.WholeLog(), 0);
    }
}
