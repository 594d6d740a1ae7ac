package io.reprise.broker.web.semp;

import io.reprise.broker.web.request.Problems;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * SEMP's {@code where} parameter: comma-separated comparisons, all of which must hold. In text that is compared with
 * {@code ==} or {@code !=}, {@code *} matches any characters. A backslash escapes a comma, an asterisk or a backslash.
 * Immutable.
 */
public final class Where {
    static final Where EVERYTHING = new Where(List.of());

    private static final Pattern COMPARISON = Pattern.compile("([A-Za-z0-9.]+)(==|!=|<=|>=|<|>)(.*)", Pattern.DOTALL);
    private static final String SYNTAX = "attribute, one of == != < > <= >=, value; joined by commas";

    private final List<Comparison> comparisons;

    private Where(List<Comparison> comparisons) {
        this.comparisons = comparisons;
    }

    private record Comparison(
            String attribute,
            String operator,
            String operand,
            Wildcard pattern,
            @Nullable BigDecimal number) {
        Comparison(String attribute, String operator, String operand) {
            this(attribute, operator, operand, Wildcard.of(operand), Where.number(operand));
        }
    }

    static Where read(String text, Columns columns, Problems problems) {
        List<Comparison> result = new ArrayList<>();
        for (String part : split(text)) {
            Matcher matcher = COMPARISON.matcher(part);
            if (!matcher.matches()) {
                problems.addInvalid("parameter where", "'" + part + "'", SYNTAX);
                continue;
            }
            Comparison comparison = new Comparison(matcher.group(1), matcher.group(2), matcher.group(3));
            if (isValid(comparison, columns, problems)) {
                result.add(comparison);
            }
        }
        return new Where(result);
    }

    /** Returns the names of the attributes that are compared. */
    public Set<String> attributes() {
        return comparisons.stream().map(Comparison::attribute).collect(Collectors.toSet());
    }

    public boolean matches(Map<String, Object> row) {
        return comparisons.stream().allMatch(comparison -> holds(comparison, row.get(comparison.attribute())));
    }

    Where without(Set<String> attributes) {
        return new Where(comparisons.stream()
                .filter(comparison -> !attributes.contains(comparison.attribute()))
                .toList());
    }

    /** Returns the value of each of these attributes whose only comparison demands one non-empty text. */
    Map<String, String> exactValues(Set<String> attributes) {
        Map<String, String> values = new HashMap<>();
        for (String attribute : attributes) {
            List<Comparison> own = comparisons.stream()
                    .filter(comparison -> comparison.attribute().equals(attribute))
                    .toList();
            if (own.size() == 1 && own.get(0).operator().equals("==")) {
                own.get(0)
                        .pattern()
                        .literal()
                        .filter(text -> !text.isEmpty())
                        .ifPresent(text -> values.put(attribute, text));
            }
        }
        return values;
    }

    /** Translates the comparisons of some attributes. {@code fields} has their names in a message selector. */
    String asSelector(Map<String, String> fields, Problems problems) {
        List<String> terms = new ArrayList<>();
        for (Comparison comparison : comparisons) {
            String field = fields.get(comparison.attribute());
            if (field == null) {
                continue;
            }
            if (!comparison.operator().matches("[=!]=")) {
                problems.addInvalid(
                        "parameter where, attribute " + comparison.attribute(), comparison.operator(), "== and !=");
            }
            boolean equal = comparison.operator().equals("==");
            String like = spellings(field, comparison.operand()).stream()
                    .map(text -> field + " " + Wildcard.of(text).asLike())
                    .collect(Collectors.joining(" OR ", equal ? "(" : "NOT (", ")"));
            // A missing header is listed as empty text, but is unknown to a selector.
            boolean matchesMissing = comparison.pattern().matches("") == equal;
            terms.add(matchesMissing ? "(" + like + " OR " + field + " IS NULL)" : like);
        }
        return String.join(" AND ", terms);
    }

    /** A message id matches with and without its prefix, as it does in the message history. */
    private static List<String> spellings(String field, String operand) {
        if (!field.equals("JMSMessageID")) {
            return List.of(operand);
        }
        return List.of(operand, operand.startsWith("ID:") ? operand.substring(3) : "ID:" + operand);
    }

    boolean isEverything() {
        return comparisons.isEmpty();
    }

    private static List<String> split(String text) {
        List<String> parts = new ArrayList<>();
        int start = 0;
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) == '\\') {
                i++;
            } else if (text.charAt(i) == ',') {
                parts.add(text.substring(start, i));
                start = i + 1;
            }
        }
        parts.add(text.substring(start));
        return parts;
    }

    private static boolean isValid(Comparison comparison, Columns columns, Problems problems) {
        String description = "parameter where, attribute " + comparison.attribute();
        Class<?> type = columns.type(comparison.attribute());
        if (type == null) {
            problems.addInvalid(description, "unknown", String.join(", ", columns.names()));
            return false;
        }
        boolean isBoolean = type == Boolean.class;
        if (isBoolean && !comparison.operand().matches("true|false")) {
            problems.addInvalid(description, "'" + comparison.operand() + "'", "true, false");
            return false;
        }
        if (isBoolean && !comparison.operator().endsWith("=")) {
            problems.addInvalid(description, comparison.operator(), "== and != for a boolean");
            return false;
        }
        if (type == Long.class && comparison.number() == null) {
            problems.addInvalid(description, "'" + comparison.operand() + "'", "a number");
            return false;
        }
        return true;
    }

    private static boolean holds(Comparison comparison, @Nullable Object value) {
        if (value == null) {
            return false;
        }
        BigDecimal left = value instanceof Number ? number(value.toString()) : null;
        BigDecimal right = comparison.number();
        if (left != null && right != null) {
            return satisfies(comparison.operator(), left.compareTo(right));
        }
        String text = String.valueOf(value);
        return switch (comparison.operator()) {
            case "==" -> comparison.pattern().matches(text);
            case "!=" -> !comparison.pattern().matches(text);
            default -> left == null && satisfies(comparison.operator(), text.compareTo(comparison.operand()));
        };
    }

    private static boolean satisfies(String operator, int order) {
        return switch (operator) {
            case "==" -> order == 0;
            case "!=" -> order != 0;
            case "<" -> order < 0;
            case ">" -> order > 0;
            case "<=" -> order <= 0;
            default -> order >= 0;
        };
    }

    private static @Nullable BigDecimal number(String text) {
        try {
            return text.length() > 40 ? null : new BigDecimal(text);
        } catch (NumberFormatException notANumber) {
            return null;
        }
    }
}
