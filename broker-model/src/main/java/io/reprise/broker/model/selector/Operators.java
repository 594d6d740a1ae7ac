package io.reprise.broker.model.selector;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The operators of selectors [JMS 3.1 §3.8.1.1, §3.8.1.2]. Null is unknown. A comparison or calculation with an unknown operand is
 * unknown, a comparison of unlike types is false, and numbers are promoted as in Java, with whole numbers held as long.
 */
final class Operators {
    private Operators() {}

    static Expression not(Expression operand) {
        return fields -> operand.evaluate(fields) instanceof Boolean value ? !value : null;
    }

    static Expression and(List<Expression> operands) {
        return junction(false, operands);
    }

    static Expression or(List<Expression> operands) {
        return junction(true, operands);
    }

    private static Expression junction(boolean decisive, List<Expression> operands) {
        Expression[] all = operands.toArray(Expression[]::new);
        return fields -> {
            boolean known = true;
            for (Expression operand : all) {
                if (!(operand.evaluate(fields) instanceof Boolean value)) {
                    known = false;
                } else if (value == decisive) {
                    return decisive;
                }
            }
            return known ? !decisive : null;
        };
    }

    /** LIKE, IN, NOT LIKE and NOT IN. All four are false for a value that is not a string, as = and {@code <>} are. */
    static Expression testString(Expression operand, Predicate<String> test) {
        return fields -> {
            Object value = operand.evaluate(fields);
            return value == null ? null : (value instanceof String text && test.test(text));
        };
    }

    /** @param converts whether a string is converted if the other side is a number or a boolean, and two strings have an order */
    static Expression comparison(String operator, Expression left, Expression right, boolean converts) {
        return fields -> test(operator, left.evaluate(fields), right.evaluate(fields), converts);
    }

    /** Two comparisons that evaluate the value once. Otherwise each level of nesting would double the work. */
    static Expression between(Expression operand, Expression low, Expression high, boolean negated, boolean converts) {
        return fields -> {
            Object value = operand.evaluate(fields);
            Boolean withLow = test(negated ? "<" : ">=", value, low.evaluate(fields), converts);
            Boolean withHigh = test(negated ? ">" : "<=", value, high.evaluate(fields), converts);
            if (Objects.equals(withLow, negated) || Objects.equals(withHigh, negated)) {
                return negated;
            }
            return withLow == null || withHigh == null ? null : !negated;
        };
    }

    private static @Nullable Boolean test(String operator, @Nullable Object a, @Nullable Object b, boolean converts) {
        if (a == null || b == null) {
            return null;
        }
        if (!converts) {
            return compare(operator, a, b);
        }
        return a instanceof String first && b instanceof String second
                ? compareDoubles(operator, first.compareTo(second), 0)
                : compare(operator, convert(a, b), convert(b, a));
    }

    private static Object convert(Object value, Object other) {
        if (!(value instanceof String text)) {
            return value;
        }
        try {
            if (other instanceof Boolean) {
                return Boolean.valueOf(text);
            }
            if (other instanceof Float) {
                return Float.valueOf(text);
            }
            if (other instanceof Double) {
                return Double.valueOf(text);
            }
            return Long.valueOf(text);
        } catch (NumberFormatException notANumber) {
            return text;
        }
    }

    static Expression arithmetic(char operator, Expression left, Expression right) {
        return fields -> calculate(operator, left.evaluate(fields), right.evaluate(fields));
    }

    private static boolean compare(String operator, Object left, Object right) {
        if (left instanceof Number a && right instanceof Number b) {
            if (a instanceof Double || b instanceof Double) {
                return compareDoubles(operator, a.doubleValue(), b.doubleValue());
            }
            return a instanceof Float || b instanceof Float
                    ? compareDoubles(operator, a.floatValue(), b.floatValue())
                    : compareDoubles(operator, Long.compare(a.longValue(), b.longValue()), 0);
        }
        return left.getClass() == right.getClass() && operator.equals(left.equals(right) ? "=" : "<>");
    }

    private static boolean compareDoubles(String operator, double a, double b) {
        return switch (operator) {
            case "=" -> a == b;
            case "<>" -> a != b;
            case "<" -> a < b;
            case "<=" -> a <= b;
            case ">" -> a > b;
            default -> a >= b;
        };
    }

    private static @Nullable Object calculate(char operator, @Nullable Object left, @Nullable Object right) {
        if (left instanceof Number a && right instanceof Number b) {
            if (a instanceof Double || b instanceof Double) {
                return calculateDouble(operator, a.doubleValue(), b.doubleValue());
            }
            if (a instanceof Float || b instanceof Float) {
                return (float) calculateDouble(operator, a.floatValue(), b.floatValue());
            }
            return calculateLong(operator, a.longValue(), b.longValue());
        }
        return operator == '+' && left instanceof String text && right != null ? text + right : null;
    }

    private static double calculateDouble(char operator, double a, double b) {
        return switch (operator) {
            case '+' -> a + b;
            case '-' -> a - b;
            case '*' -> a * b;
            case '/' -> a / b;
            default -> a % b;
        };
    }

    private static @Nullable Long calculateLong(char operator, long a, long b) {
        if (b == 0 && (operator == '/' || operator == '%')) {
            return null;
        }
        return switch (operator) {
            case '+' -> a + b;
            case '-' -> a - b;
            case '*' -> a * b;
            case '/' -> a / b;
            default -> a % b;
        };
    }
}
