package io.reprise.broker.web.request;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.settings.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Collects the validation errors of one request, so that they are reported together. Not thread-safe. */
public final class Problems {
    private final List<Problem> problems = new ArrayList<>();

    /** The total length of the texts. Further problems are dropped once it exceeds the limit for an error message. */
    private int length;

    private record Problem(ErrorCode code, String text) {}

    public Problems add(ErrorCode code, String text) {
        if (length <= ErrorText.MAX_LENGTH) {
            problems.add(new Problem(code, text));
            length += text.length();
        }
        return this;
    }

    /** Adds an INVALID_PARAMETER error in the standard format: the field, its actual value and the allowed values. */
    public Problems addInvalid(String field, String actual, String allowed) {
        return add(
                ErrorCode.INVALID_PARAMETER,
                String.valueOf(BrokerException.refused(ErrorCode.INVALID_PARAMETER, field, actual, allowed)
                        .getMessage()));
    }

    public Problems add(BrokerException error) {
        return add(error.code(), String.valueOf(error.getMessage()));
    }

    /** Runs a check, and records the {@link BrokerException} that it throws, if any. */
    public void check(Runnable check) {
        try {
            check.run();
        } catch (BrokerException error) {
            add(error);
        }
    }

    /** Returns what the parser reads, or empty after adding its error. */
    public <T> Optional<T> parse(Supplier<T> parser) {
        try {
            return Optional.of(parser.get());
        } catch (BrokerException error) {
            add(error);
            return Optional.empty();
        }
    }

    /** Returns the text as a number from 0 to {@code max}, or empty after adding an error. */
    public Optional<Long> parseNumber(String field, String text, long max) {
        try {
            long number = Long.parseLong(text);
            if (number >= 0 && number <= max) {
                return Optional.of(number);
            }
        } catch (NumberFormatException notANumber) {
            // Reported below, as a number out of range is.
        }
        addInvalid(field, "'" + text + "'", "0–" + max);
        return Optional.empty();
    }

    /** Returns a duration or size in the given unit, or empty after adding an error. */
    public Optional<Long> parseQuantity(String field, String text, String unit, long min, long max) {
        Optional<Long> count = Quantities.within(unit, text, min, max);
        if (count.isEmpty()) {
            addInvalid(field, "'" + text + "'", min + "–" + max + " " + unit);
        }
        return count;
    }

    /** Throws if there are problems, with their common error code or else with INVALID_PARAMETER. */
    public void throwIfAny() {
        if (problems.isEmpty()) {
            return;
        }
        List<ErrorCode> codes = problems.stream().map(Problem::code).distinct().toList();
        throw new BrokerException(
                codes.size() == 1 ? codes.get(0) : ErrorCode.INVALID_PARAMETER,
                problems.stream().map(Problem::text).collect(Collectors.joining(" | ")));
    }
}
