package io.reprise.broker.model.settings;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Validates an attribute's values, converts them to and from JSON, and describes them. Stateless. */
public interface AttributeType<T> {
    /** Converts a JSON value (Boolean, Number or String). Returns null if it is not an allowed value. */
    @Nullable
    T read(@Nullable Object json);

    /** Converts a value to JSON: Boolean, Long or String. */
    Object write(T value);

    /** Describes the allowed values, for error messages and the manual. */
    String allowed();

    /** True or false. */
    record Flag() implements AttributeType<Boolean> {
        @Override
        public @Nullable Boolean read(@Nullable Object json) {
            return json instanceof Boolean flag ? flag : null;
        }

        @Override
        public Object write(Boolean value) {
            return value;
        }

        @Override
        public String allowed() {
            return "true, false";
        }
    }

    /** An integer between inclusive bounds. */
    record Whole(long min, long max) implements AttributeType<Long> {
        @Override
        public @Nullable Long read(@Nullable Object json) {
            Long value = toExactLong(json);
            return value != null && value >= min && value <= max ? value : null;
        }

        @Override
        public Object write(Long value) {
            return value;
        }

        @Override
        public String allowed() {
            return min + "–" + max;
        }

        /** Converts any {@code Number} to a long. Returns null unless the value is a 64-bit integer. */
        private static @Nullable Long toExactLong(@Nullable Object json) {
            if (!(json instanceof Number)) {
                return null;
            }
            try {
                return new BigDecimal(json.toString()).longValueExact();
            } catch (ArithmeticException | NumberFormatException notWhole) {
                return null;
            }
        }
    }

    /** One of an enum's values. {@code word} maps a value to its JSON name. */
    record Choice<E extends Enum<E>>(Class<E> type, Function<E, String> word) implements AttributeType<E> {
        @Override
        public @Nullable E read(@Nullable Object json) {
            return Arrays.stream(type.getEnumConstants())
                    .filter(value -> word.apply(value).equals(json))
                    .findFirst()
                    .orElse(null);
        }

        @Override
        public Object write(E value) {
            return word.apply(value);
        }

        @Override
        public String allowed() {
            return Arrays.stream(type.getEnumConstants()).map(word).collect(Collectors.joining(", "));
        }
    }

    /** Text with a maximum length; may be empty. */
    record Text(int maxCharacters) implements AttributeType<String> {
        @Override
        public @Nullable String read(@Nullable Object json) {
            return json instanceof String text && text.length() <= maxCharacters ? text : null;
        }

        @Override
        public Object write(String value) {
            return value;
        }

        @Override
        public String allowed() {
            return "text of at most " + maxCharacters + " characters";
        }
    }

    /** Text that matches {@code form} as a whole, even if empty. {@code allowed} describes it in errors. */
    record Form(Pattern form, String allowed) implements AttributeType<String> {
        @Override
        public @Nullable String read(@Nullable Object json) {
            return json instanceof String text && form.matcher(text).matches() ? text : null;
        }

        @Override
        public Object write(String value) {
            return value;
        }
    }

    /**
     * Write-only text, which never appears in a response, export, log line or error message. Replacing an object
     * without giving this attribute keeps its value.
     */
    record Secret(Form form) implements AttributeType<String> {
        @Override
        public @Nullable String read(@Nullable Object json) {
            return form.read(json);
        }

        @Override
        public Object write(String value) {
            return form.write(value);
        }

        @Override
        public String allowed() {
            return form.allowed();
        }
    }
}
