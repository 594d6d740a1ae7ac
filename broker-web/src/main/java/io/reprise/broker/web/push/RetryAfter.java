package io.reprise.broker.web.push;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** The value of a {@code Retry-After} header: a number of seconds or a date [RFC 9110 §10.2.3]. */
record RetryAfter(String text) {
    /** A throttled request does not count towards the delivery limit, so only this minimum wait prevents a tight retry loop. */
    private static final long MIN_SECONDS = 1;

    /** Limits how long one incorrect response can stop deliveries. */
    private static final long MAX_SECONDS = 3_600;

    /** Returns how long to wait, within the limits; empty if the value is missing or malformed. */
    Optional<Duration> delay(Instant now) {
        try {
            long seconds = text.matches("\\d{1,18}")
                    ? Long.parseLong(text)
                    : DateTimeFormatter.RFC_1123_DATE_TIME
                                    .parse(text, Instant::from)
                                    .getEpochSecond()
                            - now.getEpochSecond();
            return Optional.of(Duration.ofSeconds(Math.max(MIN_SECONDS, Math.min(seconds, MAX_SECONDS))));
        } catch (DateTimeParseException malformed) {
            return Optional.empty();
        }
    }
}
