package io.reprise.broker.model.replay;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.settings.Quantities;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.util.regex.Pattern;

/** An absolute or relative time in a replay request. A relative time is resolved only when it is used. Immutable. */
public sealed interface ReplayTime {
    /** Describes the valid syntax, for error messages. */
    String ALLOWED = "whole Unix seconds (1735689600), a time with an offset (2026-11-30T10:00:00+01:00 or "
            + "2026-11-30T09:00:00Z), or a negative duration (-PT20M)";

    Pattern UNIX_SECONDS = Pattern.compile("\\d{1,18}");

    /** The latest accepted time. Limiting years to four digits keeps millisecond arithmetic from overflowing. */
    Instant MAX_INSTANT = Instant.parse("9999-12-31T23:59:59.999Z");

    Duration MAX_AGE = Duration.ofDays(36_500);

    /** An absolute time. */
    record Point(Instant instant) implements ReplayTime {
        @Override
        public Instant resolve(InstantSource clock) {
            return instant;
        }
    }

    /** A time that lies the given duration before the moment of use. */
    record Ago(Duration duration) implements ReplayTime {
        @Override
        public Instant resolve(InstantSource clock) {
            return clock.instant().minus(duration);
        }
    }

    Instant resolve(InstantSource clock);

    /** Resolves an inclusive end. An absolute time on a whole second includes that second, because listed times are rounded down. */
    default Instant resolveEnd(InstantSource clock) {
        return this instanceof Point point && point.instant().getNano() == 0
                ? point.instant().plusMillis(999)
                : resolve(clock);
    }

    /**
     * Parses a time. It does not check whether the replay log reaches back that far.
     *
     * @param parameter the parameter's name, for the error message
     * @throws BrokerException INVALID_PARAMETER if it is malformed
     */
    static ReplayTime parse(String parameter, String text) {
        try {
            return text.startsWith("-") ? parseRelative(text) : parseAbsolute(text);
        } catch (DateTimeException | ArithmeticException | IllegalArgumentException malformed) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, parameter, "'" + text + "'", ALLOWED + hint(text));
        }
    }

    private static Ago parseRelative(String text) {
        Duration duration = Quantities.duration(text.substring(1));
        if (duration.isNegative() || duration.compareTo(MAX_AGE) > 0) {
            throw new DateTimeException(text);
        }
        return new Ago(duration);
    }

    private static Point parseAbsolute(String text) {
        Instant instant = UNIX_SECONDS.matcher(text).matches()
                ? Instant.ofEpochSecond(Long.parseLong(text))
                : OffsetDateTime.parse(extendedFormat(text)).toInstant();
        if (instant.isBefore(Instant.EPOCH) || instant.isAfter(MAX_INSTANT)) {
            throw new DateTimeException(text);
        }
        return new Point(instant);
    }

    /** Rewrites the spellings of date(1), SQL and java.text as ISO 8601's extended format. */
    private static String extendedFormat(String text) {
        return text.replaceFirst("^(.{10}) ", "$1T")
                .replace(',', '.')
                .replaceFirst(" ?(UTC|GMT|Z)$", "Z")
                .replaceFirst(" ?([+-]\\d\\d):?(\\d\\d)$", "$1:$2");
    }

    private static String hint(String text) {
        if (text.matches(".{10}[T ][\\d:.]+ +\\d\\d(:?\\d\\d)?")) {
            return ". In a URL, write + as %2B";
        }
        if (text.matches("\\d{13}")) {
            return ". This looks like milliseconds";
        }
        return text.matches(".{10}[T ][\\d:.]+") ? ". The offset is missing" : "";
    }
}
