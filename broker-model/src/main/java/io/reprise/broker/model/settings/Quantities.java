package io.reprise.broker.model.settings;

import io.reprise.broker.model.error.ErrorText;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses durations and sizes as people write them: {@code 90s}, {@code 1h30m}, {@code 2 days}, {@code PT1H}, {@code 1.5GB}, {@code 64 MiB}.
 * Other text throws an {@link IllegalArgumentException} whose message is meant for the user.
 */
public final class Quantities {
    private static final Pattern PART = Pattern.compile("\\G(\\d{1,13}(?:\\.\\d{1,9})?)\\h*([A-Za-z]+)\\h*");
    private static final Set<String> TIME_UNITS = Set.of("ms", "s");
    private static final Set<String> SIZE_UNITS = Set.of("B", "bytes", "KiB", "MB", "MiB");

    private Quantities() {}

    /** Whether an {@link Attribute#unit} is one of time or size. */
    public static boolean isUnit(String unit) {
        return TIME_UNITS.contains(unit) || SIZE_UNITS.contains(unit);
    }

    /** Converts to an attribute's unit. A duration must come out whole. A size is rounded up, because MB and MiB rarely divide each other. */
    public static long in(String unit, String text) {
        try {
            return TIME_UNITS.contains(unit) ? time(unit, text) : size(unit, text);
        } catch (ArithmeticException overflow) {
            throw invalid(text, "is too large");
        }
    }

    /** Like {@link #in}, but takes a plain number to be in that unit. Returns empty for other text, and outside the inclusive bounds. */
    public static Optional<Long> within(String unit, String text, long min, long max) {
        try {
            return Optional.of(text.matches("[+-]?\\d+") ? Long.parseLong(text) : in(unit, text))
                    .filter(count -> count >= min && count <= max);
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    private static long time(String unit, String text) {
        Duration duration = duration(text);
        Duration step = Duration.ofMillis(millisOf(unit, text));
        long count = duration.dividedBy(step);
        if (!step.multipliedBy(count).equals(duration)) {
            throw invalid(text, "is not a whole number of " + (unit.equals("s") ? "seconds" : "milliseconds"));
        }
        return count;
    }

    private static long size(String unit, String text) {
        Matcher part = PART.matcher(text.strip());
        if (!part.matches()) {
            throw notASize(text);
        }
        BigDecimal count = new BigDecimal(part.group(1))
                .multiply(bytesOf(part.group(2), text))
                .divide(bytesOf(unit, text));
        if (count.signum() > 0 && count.compareTo(BigDecimal.ONE) < 0) {
            throw invalid(text, "is less than 1 " + unit);
        }
        return count.setScale(0, RoundingMode.CEILING).longValueExact();
    }

    /** Only the ISO 8601 form can be negative. */
    public static Duration duration(String written) {
        String text = written.strip();
        try {
            if (text.matches("(?i)[+-]?P.+")) {
                return Duration.parse(text);
            }
            BigDecimal millis = BigDecimal.ZERO;
            for (Matcher part = PART.matcher(text); part.find(); ) {
                millis = millis.add(
                        new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(millisOf(part.group(2), text))));
                if (part.end() == text.length()) {
                    return Duration.ofMillis(millis.longValueExact());
                }
            }
        } catch (DateTimeParseException | ArithmeticException malformed) {
            throw notADuration(text);
        }
        throw notADuration(text);
    }

    private static long millisOf(String unit, String text) {
        if (unit.equals("M")) {
            throw invalid(text, "could mean minutes or months; use m or d");
        }
        return switch (unit.toLowerCase(Locale.ROOT)) {
            case "ms", "millis", "millisecond", "milliseconds" -> 1;
            case "s", "sec", "secs", "second", "seconds" -> 1_000;
            case "m", "min", "mins", "minute", "minutes" -> 60_000;
            case "h", "hr", "hrs", "hour", "hours" -> 3_600_000;
            case "d", "day", "days" -> 86_400_000;
            case "w", "week", "weeks" -> 604_800_000;
            default -> throw notADuration(text);
        };
    }

    private static BigDecimal bytesOf(String unit, String text) {
        String name = unit.toUpperCase(Locale.ROOT);
        if (name.matches("[KMGT]")) {
            throw invalid(text, "could be decimal or binary; use " + name + "B or " + name + "iB");
        }
        if (!name.matches("B|BYTES?|[KMGT](B|IB?)")) {
            throw notASize(text);
        }
        return BigDecimal.valueOf(name.contains("I") ? 1_024 : 1_000).pow("BKMGT".indexOf(name.charAt(0)));
    }

    private static IllegalArgumentException notADuration(String text) {
        return invalid(text, "is not a duration with a unit, such as 30s, 1h30m or 7d");
    }

    private static IllegalArgumentException notASize(String text) {
        return invalid(text, "is not a size with a unit, such as 500MB, 10GB or 64MiB");
    }

    private static IllegalArgumentException invalid(String text, String reason) {
        return new IllegalArgumentException("'" + ErrorText.truncate(text) + "' " + reason);
    }
}
