package io.reprise.broker.cli.argument;

import io.reprise.broker.cli.terminal.Terminal;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/** Reads times without an offset, such as {@code 10:00}, {@code yesterday 22:30} or {@code 2026-11-30 10:00}, in the local zone. */
public final class LocalTimes {
    private static final Pattern FORM = Pattern.compile(
            "(?i)(?=.)(today|yesterday|\\d{4}-\\d\\d-\\d\\d)?(?:(?:^| +|T)(\\d\\d?)(:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?))?");

    private LocalTimes() {}

    /** Returns the time in ISO 8601, or empty if the text has another form. A day without a time means its start. */
    static Optional<String> withOffset(String text, Clock clock) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            LocalDate day = day(Objects.requireNonNullElse(parts.group(1), "today"), clock);
            OffsetDateTime time = parts.group(2) == null
                    ? day.atStartOfDay(clock.getZone()).toOffsetDateTime()
                    : inZone(
                            day.atTime(
                                    LocalTime.parse("00" + parts.group(3)).withHour(Integer.parseInt(parts.group(2)))),
                            clock.getZone());
            return Optional.of(DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time));
        } catch (DateTimeException invalid) {
            throw new TypeConversionException("'" + text + "' is not a valid date or time of day");
        }
    }

    private static LocalDate day(String text, Clock clock) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "today" -> LocalDate.now(clock);
            case "yesterday" -> LocalDate.now(clock).minusDays(1);
            default -> LocalDate.parse(text);
        };
    }

    private static OffsetDateTime inZone(LocalDateTime time, ZoneId zone) {
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(time);
        if (offsets.size() != 1) {
            throw new TypeConversionException(time + (offsets.isEmpty() ? " does not exist in " : " occurs twice in ")
                    + zone + ", because the clocks change; give an offset, as in " + time
                    + zone.getRules().getOffset(time));
        }
        return time.atOffset(offsets.get(0));
    }

    /** Tells the user how each local time among the options was understood. */
    public static void explain(ParseResult parsed, Terminal terminal) {
        for (var option : parsed.matchedOptions()) {
            if (option.getValue() instanceof LogPosition position && position.isLocal()) {
                terminal.note(option.longestName() + " "
                        + option.originalStringValues().get(0) + " is " + position.value() + " ("
                        + ZoneId.systemDefault() + ").");
            }
        }
        parsed.subcommands().forEach(command -> explain(command, terminal));
    }
}
