package io.reprise.broker.cli.argument;

import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A position in the replay log: an {@code age}, or a time or message id, which the broker validates.
 *
 * @param isLocal whether the user gave a time without an offset
 */
public record LogPosition(Object value, @Nullable Duration age, boolean isLocal) {
    public static final String FORMS =
            "an age (1h), a time (10:00 is today, local), Unix seconds or a message id (rmid1:...)";

    LogPosition(Object value, @Nullable Duration age) {
        this(value, age, false);
    }

    public static LogPosition parse(String text) {
        Optional<String> local = LocalTimes.withOffset(text, Clock.systemDefaultZone());
        if (local.isPresent()) {
            return new LogPosition(local.get(), null, true);
        }
        if (text.matches("\\d{10}")) {
            return new LogPosition(Long.parseLong(text), null);
        }
        if (text.matches("rmid1:.*|\\d{4}-.*")) {
            return new LogPosition(text, null);
        }
        Duration age =
                text.equalsIgnoreCase("now") ? Duration.ZERO : Durations.parse(text.replaceFirst("^-| ago$", ""));
        return new LogPosition("-" + age, age);
    }

    /** Returns the request field for this position. */
    public Map<String, Object> as(String timeField, String messageField) {
        return Map.of(value.toString().startsWith("rmid1:") ? messageField : timeField, value);
    }
}
