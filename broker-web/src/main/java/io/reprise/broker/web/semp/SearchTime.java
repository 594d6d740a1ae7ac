package io.reprise.broker.web.semp;

import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import java.time.Duration;

/** The time that one request may spend searching. Not thread-safe. */
public final class SearchTime {

    public static final String PARAMETER = "timeLimit";

    /** Below the 30 s after which many clients and proxies give up. */
    private static final int MAX_SECONDS = 25;

    private final long deadlineNanos;
    private boolean expired;

    public SearchTime(QueryParameters parameters, Problems problems) {
        Duration limit = parameters
                .quantity(PARAMETER, "s", 1, MAX_SECONDS, problems)
                .map(Duration::ofSeconds)
                .orElse(MessageSearch.DEFAULT_TIME_LIMIT);
        deadlineNanos = System.nanoTime() + limit.toNanos();
    }

    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, deadlineNanos - System.nanoTime()));
    }

    /** Records whether the engine has used up the {@link #remaining} time. */
    public void expireIf(boolean timedOut) {
        expired |= timedOut;
    }

    boolean isUp() {
        return expired || remaining().isZero();
    }
}
