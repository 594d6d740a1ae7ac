package io.reprise.broker.cli.argument;

import io.reprise.broker.model.settings.Quantities;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses durations such as {@code 90s}, {@code 1h30m}, {@code 2 days} and {@code PT1H}. */
public final class Durations {
    private Durations() {}

    public static Duration parse(String text) {
        if (text.contains("-")) {
            throw new TypeConversionException("'" + text + "' is not a duration with a unit, such as 30s, 1h30m or 7d");
        }
        return converting(() -> Quantities.duration(text));
    }

    /** Parses a setting, which may be given with or without a unit. */
    static long in(String unit, String text) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : converting(() -> Quantities.in(unit, text));
    }

    private static <T> T converting(Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException invalid) {
            throw new TypeConversionException(invalid.getMessage());
        }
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

    /** Converts an option in seconds, which may be given with or without a unit. */
    public static final class Seconds implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return in("s", text);
        }
    }
}
