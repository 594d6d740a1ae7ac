package io.reprise.broker.ra.inbound.settings;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an activation property accepts, and its default. {@link RawActivationProperties} parses by it, and the reference page prints it.
 *
 * @param allowed describes the values, for the manual and for error messages
 * @param choices the keywords of a choice
 * @param min the lowest value of a number
 * @param max the highest value of a number
 * @param unit the meaning of a plain number in a duration
 * @param defaultValue as a user would write it; empty if there is none, or if it follows from other settings
 * @param defaultText describes the default
 */
record PropertyValues(
        String allowed,
        List<String> choices,
        int min,
        int max,
        Duration unit,
        String defaultValue,
        String defaultText) {

    private PropertyValues(String allowed, List<String> choices, int min, int max, Duration unit) {
        this(allowed, choices, min, max, unit, "", "");
    }

    /** For text, and for values that have a parser of their own. */
    static PropertyValues described(String allowed) {
        return new PropertyValues(allowed, List.of(), 0, 0, Duration.ZERO);
    }

    static PropertyValues anyText() {
        return described("text");
    }

    static PropertyValues choice(String... keywords) {
        String allowed = Stream.of(keywords).collect(Collectors.joining("`, `", "`", "`"));
        return new PropertyValues(allowed, List.of(keywords), 0, 0, Duration.ZERO);
    }

    static PropertyValues flag() {
        return choice("true", "false");
    }

    static PropertyValues range(int min, int max) {
        return range(min, max, min + "–" + max);
    }

    static PropertyValues range(int min, int max, String allowed) {
        return new PropertyValues(allowed, List.of(), min, max, Duration.ZERO);
    }

    /** @param otherForms continues the description after the unit */
    static PropertyValues milliseconds(String otherForms) {
        return new PropertyValues("milliseconds" + otherForms, List.of(), 0, 0, Duration.ofMillis(1));
    }

    static PropertyValues seconds(String otherForms) {
        return new PropertyValues("seconds" + otherForms, List.of(), 0, 0, Duration.ofSeconds(1));
    }

    boolean includes(int number) {
        return number >= min && number <= max;
    }

    PropertyValues byDefault(Object value) {
        return byDefault(value, "");
    }

    /** @param exceptions continues the description after the value. The parser applies them */
    PropertyValues byDefault(Object value, String exceptions) {
        return new PropertyValues(allowed, choices, min, max, unit, value.toString(), value + exceptions);
    }

    /** For a default that follows from other settings. */
    PropertyValues defaultIs(String description) {
        return new PropertyValues(allowed, choices, min, max, unit, "", description);
    }
}
