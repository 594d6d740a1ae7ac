package io.reprise.broker.cli.argument;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses durations such as {@code 90s}, {@code 1h30m}, {@code 2 days} and {@code PT1H}. */
public final class Durations {
    private static final Pattern PART = Pattern.compile("\\G(\\d{1,9})\\s*([A-Za-z]+)\\s*");

    private Durations() {}

    public static Duration parse(String text) {
        if (text.matches("(?i)P[^-]+")) {
            try {
                return Duration.parse(text);
            } catch (DateTimeParseException malformed) {
                throw invalid(text);
            }
        }
        Duration sum = Duration.ZERO;
        for (Matcher part = PART.matcher(text); part.find(); ) {
            sum = sum.plus(unit(part.group(2), text).multipliedBy(Long.parseLong(part.group(1))));
            if (part.end() == text.length()) {
                return sum;
            }
        }
        throw invalid(text);
    }

    /** Parses a setting in seconds, which may be given with or without a unit. */
    public static long seconds(String text) {
        if (text.matches("\\d{1,18}")) {
            return Long.parseLong(text);
        }
        Duration duration = parse(text);
        if (duration.toNanosPart() != 0) {
            throw new TypeConversionException("'" + text + "' is not a whole number of seconds");
        }
        return duration.toSeconds();
    }

    /** Formats the two largest units that are not zero, such as {@code 12d 7h}. */
    public static String format(long seconds) {
        Duration time = Duration.ofSeconds(seconds);
        return seconds == 0
                ? "0s"
                : Stream.of(
                                time.toDays() + "d",
                                time.toHoursPart() + "h",
                                time.toMinutesPart() + "m",
                                time.toSecondsPart() + "s")
                        .filter(part -> !part.startsWith("0"))
                        .limit(2)
                        .collect(Collectors.joining(" "));
    }

    /** Converts an option with {@link #seconds}. */
    public static final class Seconds implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return seconds(text);
        }
    }

    private static Duration unit(String name, String text) {
        if (name.equals("M")) {
            throw new TypeConversionException("'" + text + "' could mean minutes or months; use m or d");
        }
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "ms" -> Duration.ofMillis(1);
            case "s", "sec", "secs", "second", "seconds" -> Duration.ofSeconds(1);
            case "m", "min", "mins", "minute", "minutes" -> Duration.ofMinutes(1);
            case "h", "hr", "hrs", "hour", "hours" -> Duration.ofHours(1);
            case "d", "day", "days" -> Duration.ofDays(1);
            case "w", "week", "weeks" -> Duration.ofDays(7);
            default -> throw invalid(text);
        };
    }

    private static TypeConversionException invalid(String text) {
        return new TypeConversionException("'" + text + "' is not a duration with a unit, such as 30s, 1h30m or 7d");
    }
}
