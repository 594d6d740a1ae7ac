package io.reprise.broker.model.replay;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.Optional;

/**
 * The range, rate and scope of a replay.
 *
 * @param from the start of the range
 * @param to the end of the range
 * @param ratePerSecond the maximum number of messages added to the endpoint per second, 1–1,000,000; 0 for as fast as
 *     they are consumed. It does not limit the newly published messages that follow the range
 * @param selector the message selector that logged messages must match; empty for all
 * @param backlog what becomes of the messages that wait on the endpoint
 * @param consumed selects by acknowledgement instead of by subscription. The range must then be the whole log, and the backlog kept
 */
public record ReplayRequest(
        ReplayStart from,
        ReplayEnd to,
        int ratePerSecond,
        String selector,
        ReplayBacklog backlog,
        Optional<ConsumedPeriod> consumed) {
    public static final int MAX_RATE_PER_SECOND = 1_000_000;

    /** See {@link ReplayBacklog#of} for {@code keepBacklog}. */
    public ReplayRequest(
            ReplayStart from,
            ReplayEnd to,
            int ratePerSecond,
            String selector,
            boolean keepBacklog,
            Optional<ConsumedPeriod> consumed) {
        this(from, to, ratePerSecond, selector, ReplayBacklog.of(keepBacklog), consumed);
    }

    /** A replay of the messages that were published in a range. See {@link ReplayBacklog#of} for {@code keepBacklog}. */
    public ReplayRequest(ReplayStart from, ReplayEnd to, int ratePerSecond, String selector, boolean keepBacklog) {
        this(from, to, ratePerSecond, selector, keepBacklog, Optional.empty());
    }

    /** A replay of all messages in the range, which deletes no waiting message. */
    public ReplayRequest(ReplayStart from, ReplayEnd to, int ratePerSecond) {
        this(from, to, ratePerSecond, "", ReplayBacklog.IN_ORDER, Optional.empty());
    }

    /** Returns this request with another choice for the waiting messages. */
    public ReplayRequest with(ReplayBacklog waiting) {
        return new ReplayRequest(from, to, ratePerSecond, selector, waiting, consumed);
    }

    /** Returns whether the waiting messages are held back until the range has been added. */
    public boolean keepBacklog() {
        return backlog.heldBack();
    }

    /** Returns a request to replay from {@code start} to the end of the log, without a rate limit. */
    public static ReplayRequest from(ReplayStart start) {
        return new ReplayRequest(start, new ReplayEnd.WholeLog(), 0);
    }

    /** Returns a request to replay what the endpoint acknowledged in a period, without a rate limit. The waiting messages stay. */
    public static ReplayRequest consumedIn(ConsumedPeriod period) {
        return new ReplayRequest(
                new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), 0, "", true, Optional.of(period));
    }

    /** Returns a request to replay what the endpoint has acknowledged since a {@link RestorePoint}. The waiting messages stay. */
    public static ReplayRequest since(String restorePoint) {
        if (restorePoint.isEmpty()) {
            throw new BrokerException(ErrorCode.INVALID_PARAMETER, "The name of the restore point is empty");
        }
        return consumedIn(new ConsumedPeriod(Optional.empty(), Optional.empty(), false, restorePoint));
    }
}
