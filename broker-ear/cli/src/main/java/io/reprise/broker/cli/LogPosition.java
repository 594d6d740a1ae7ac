package io.reprise.broker.cli;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A position in the replay log: an {@code age}, or a time or message id, which the broker validates. */
record LogPosition(Object value, @Nullable Duration age) {
    static final String FORMS = "an age (1h), a time with an offset, Unix seconds or a message id (rmid1:...)";

    static LogPosition parse(String text) {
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
    Map<String, Object> as(String timeField, String messageField) {
        return Map.of(value.toString().startsWith("rmid1:") ? messageField : timeField, value);
    }
}
