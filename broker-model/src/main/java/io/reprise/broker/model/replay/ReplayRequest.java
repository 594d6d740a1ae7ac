package io.reprise.broker.model.replay;

/**
 * The range, rate and scope of a replay.
 *
 * @param from the start of the range
 * @param to the end of the range
 * @param ratePerSecond the maximum number of messages added to the endpoint per second, 1–1,000,000; 0 for as fast as
 *     they are consumed. It does not limit the newly published messages that follow the range
 * @param selector the message selector that logged messages must match; empty for all
 * @param keepBacklog whether the messages on the endpoint stay, and follow the replayed ones. They are then not replayed
 */
public record ReplayRequest(ReplayStart from, ReplayEnd to, int ratePerSecond, String selector, boolean keepBacklog) {
    public static final int MAX_RATE_PER_SECOND = 1_000_000;

    /** A replay of all messages in the range, which replaces the backlog. */
    public ReplayRequest(ReplayStart from, ReplayEnd to, int ratePerSecond) {
        this(from, to, ratePerSecond, "", false);
    }

    /** Returns a request to replay from {@code start} to the end of the log, without a rate limit. */
    public static ReplayRequest from(ReplayStart start) {
        return new ReplayRequest(start, new ReplayEnd.WholeLog(), 0);
    }
}
