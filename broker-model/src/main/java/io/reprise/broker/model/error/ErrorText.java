package io.reprise.broker.model.error;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Makes input safe to quote in an error message. */
public final class ErrorText {
    /** The maximum length of an error message, in characters. */
    public static final int MAX_LENGTH = 8_000;

    /** Replaces a secret. */
    public static final String HIDDEN = "(not shown)";

    private static final int MAX_VALUE_LENGTH = 300;

    /** Loose on purpose, so that it also matches misspelled names. */
    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i)pas+|pwd|secret|token|credential|key|certcontent|headerval|authorization$");

    private static final Pattern USER_INFO = Pattern.compile(":[^:/@\\s]++@");
    private static final Pattern LITERAL = Pattern.compile("-?\\d{1,18}|true|false");

    private ErrorText() {}

    /** Shortens a text to at most {@code maxLength} characters, plus a note of its full length. */
    public static String truncate(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(maxLength - 1)) ? maxLength - 1 : maxLength;
        return text.substring(0, end) + "… (" + text.length() + " characters)";
    }

    /** Shortens one value. */
    public static String truncate(String value) {
        return truncate(value, MAX_VALUE_LENGTH);
    }

    public static boolean isSecret(String name) {
        return SECRET_NAME.matcher(name).find();
    }

    /** Returns the JSON value of an attribute as short text, without secrets at any depth. */
    public static String value(String name, @Nullable Object json) {
        if (isSecret(name)) {
            return HIDDEN;
        }
        if (json instanceof Map<?, ?> object) {
            return truncate(object.entrySet().stream()
                    .map(entry -> entry.getKey() + "=" + value(String.valueOf(entry.getKey()), entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}")));
        }
        if (json instanceof List<?> list) {
            return truncate(
                    list.stream().map(item -> value(name, item)).toList().toString());
        }
        return truncate(USER_INFO.matcher(String.valueOf(json)).replaceAll(":" + HIDDEN + "@"));
    }

    /** Returns a hint to append to the allowed values if a refused string would be accepted as a number or boolean. */
    public static String quotesHint(@Nullable Object json, Predicate<Object> accepts) {
        if (json instanceof String text && LITERAL.matcher(text).matches()) {
            Object literal = Character.isLetter(text.charAt(0)) ? Boolean.valueOf(text) : Long.valueOf(text);
            return accepts.test(literal) ? ", without quotes" : "";
        }
        return "";
    }

    /** Joins the first texts of a stream, and says how many it leaves out. */
    public static Collector<String, ?, String> joiningFirst(int max, String separator) {
        return Collectors.collectingAndThen(
                Collectors.toList(),
                all -> all.size() <= max
                        ? String.join(separator, all)
                        : String.join(separator, all.subList(0, max)) + separator + "(and " + (all.size() - max)
                                + " more)");
    }
}
