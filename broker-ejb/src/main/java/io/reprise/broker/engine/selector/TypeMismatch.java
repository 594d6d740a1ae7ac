package io.reprise.broker.engine.selector;

import java.math.BigDecimal;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the properties whose type alone keeps a message from matching a selector, such as '42' for 42. Used once, by one thread. */
final class TypeMismatch {
    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d{1,19}(\\.\\d{1,19})?");

    /** Enough for every combination of four properties. */
    private static final int MAX_COMBINATIONS = 16;

    private final Selector selector;
    private final MessageFields fields;
    private final Set<Set<String>> tried = new HashSet<>();

    TypeMismatch(Selector selector, MessageFields fields) {
        this.selector = selector;
        this.fields = fields;
    }

    /** Returns text such as "customer is a string, not a number", or an empty one. */
    String describe() {
        return find(Set.of()).stream()
                .sorted()
                .map(name -> name + " is " + type(fields.value(name)) + ", not " + type(converted(fields.value(name))))
                .collect(Collectors.joining(", and "));
    }

    /** Converting one property can make the selector read further ones, which are then tried in addition. */
    private Set<String> find(Set<String> toConvert) {
        if (tried.size() == MAX_COMBINATIONS || !tried.add(toConvert)) {
            return Set.of();
        }
        Set<String> read = new LinkedHashSet<>();
        if (selector.matches(name -> {
            read.add(name);
            return value(name, toConvert);
        })) {
            return toConvert.stream().allMatch(name -> needsItsValue(name, toConvert)) ? toConvert : Set.of();
        }
        for (String name : read) {
            Set<String> more = new HashSet<>(toConvert);
            Set<String> found = more.add(name) && converted(fields.value(name)) != null ? find(more) : Set.of();
            if (!found.isEmpty()) {
                return found;
            }
        }
        return Set.of();
    }

    /** A negated comparison matches any value of an unlike type, which says nothing about this one. */
    private boolean needsItsValue(String property, Set<String> toConvert) {
        Object actual = fields.value(property);
        Object unlike = actual instanceof Boolean || converted(actual) instanceof Boolean ? (Object) 0 : false;
        return !selector.matches(name -> name.equals(property) ? unlike : value(name, toConvert));
    }

    private @Nullable Object value(String name, Set<String> toConvert) {
        return toConvert.contains(name) ? converted(fields.value(name)) : fields.value(name);
    }

    private static @Nullable Object converted(@Nullable Object value) {
        if (!(value instanceof String text)) {
            return value == null ? null : value.toString();
        }
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return Boolean.valueOf(text);
        }
        if (!NUMBER.matcher(text).matches()) {
            return null;
        }
        BigDecimal number = new BigDecimal(text);
        return number.equals(BigDecimal.valueOf(number.longValue()))
                ? (Object) number.longValue()
                : (Object) number.doubleValue();
    }

    private static String type(@Nullable Object value) {
        return value instanceof Number ? "a number" : value instanceof Boolean ? "a boolean" : "a string";
    }
}
