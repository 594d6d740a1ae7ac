package io.reprise.broker.engine.vpn;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** Reports a continuing database outage once a minute, and when its cause changes. Its alarm logs the start and the end. */
final class OutageReport {
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final InstantSource clock;
    private String cause = "";
    private Instant since = Instant.EPOCH;
    private Instant reportedAt = Instant.EPOCH;

    OutageReport(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * Returns the line to log, if one is due.
     *
     * @param fault empty while the database is available
     */
    Optional<String> observe(String fault) {
        Instant now = clock.instant();
        String previous = cause;
        cause = fault;
        if (previous.isEmpty() || fault.isEmpty()) {
            since = now;
            reportedAt = now;
            return Optional.empty();
        }
        if (fault.equals(previous) && now.isBefore(reportedAt.plus(INTERVAL))) {
            return Optional.empty();
        }
        reportedAt = now;
        return Optional.of("The database has been unavailable for "
                + Duration.between(since, now).toSeconds() + " s, retrying: " + fault);
    }
}
