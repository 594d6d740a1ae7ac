package io.reprise.broker.model.selector;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.selector.Tokens.Kind;
import io.reprise.broker.model.selector.Tokens.Token;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compiles a selector by recursive descent, with one method per level of precedence [JMS 3.1 §3.8.1.1]. It also accepts the extensions
 * of Artemis that stored selectors may contain: {@code %}, {@code +} on strings, names in double quotes, comments, and the
 * prefixes {@code hyphenated_props:} and {@code convert_string_expressions:}.
 */
public final class SelectorParser {
    /** The maximum length of a selector, in characters. A requester may list the id of each of its open requests. */
    public static final int MAX_LENGTH = 250_000;

    /** The maximum length of a selector that is stored, such as that of a subscription. */
    public static final int MAX_STORED_LENGTH = 4_000;

    /** Each such operator adds to the stack depth of evaluation, although the parser reads it in a loop. */
    private static final int MAX_CHAINED_OPERATORS = 4_000;

    /** Brackets, signs and NOT within each other. A level can take 2 KiB of the parser's stack. */
    private static final int MAX_NESTING = 200;

    /** Fields that a selector cannot read, and which would therefore always be null. */
    private static final Set<String> UNSELECTABLE = Set.of(
            "JMSDestination",
            "JMSReplyTo",
            "JMSExpiration",
            "JMSRedelivered",
            "JMSDeliveryTime",
            "JMS_Reprise_ReplicationGroupMsgId");

    /** The static type of an operand, as known at parse time. */
    private enum Type {
        BOOLEAN,
        NUMBER,
        STRING,
        NULL,
        FIELD
    }

    private record Operand(Token start, Type type, Expression expression) {
        Operand toCondition(Expression condition) {
            return new Operand(start, Type.BOOLEAN, condition);
        }
    }

    private record Literal(@Nullable Object value) implements Expression {
        @Override
        public @Nullable Object evaluate(Fields fields) {
            return value;
        }
    }

    private final Tokens tokens;
    private int chainedOperators;
    private int nesting;

    private SelectorParser(String text) {
        this.tokens = new Tokens(text);
    }

    /**
     * Compiles a selector. A message matches if the expression evaluates to {@link Boolean#TRUE}.
     *
     * @throws BrokerException {@code INVALID_SELECTOR} with the position and the reason
     */
    public static Expression parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new BrokerException(ErrorCode.INVALID_SELECTOR, text.length() + " characters, allowed " + MAX_LENGTH);
        }
        try {
            return new SelectorParser(text).selector();
        } catch (IllegalArgumentException e) {
            throw new BrokerException(ErrorCode.INVALID_SELECTOR, String.valueOf(e.getMessage()), e);
        }
    }

    /** Throws {@code INVALID_SELECTOR} if a selector is too long to be stored. */
    public static void requireStorableLength(String text) {
        if (text.length() > MAX_STORED_LENGTH) {
            throw new BrokerException(
                    ErrorCode.INVALID_SELECTOR,
                    "A selector of " + text.length() + " characters cannot be stored; allowed " + MAX_STORED_LENGTH);
        }
    }

    private Expression selector() {
        Operand whole = or();
        if (tokens.peek().kind() != Kind.END) {
            throw tokens.unexpected("an operator");
        }
        return condition(whole);
    }

    private Operand or() {
        Operand first = and();
        return tokens.nextIs("OR") ? first.toCondition(Indexable.or(chain(first, "OR", this::and))) : first;
    }

    private Operand and() {
        Operand first = equality();
        return tokens.nextIs("AND") ? first.toCondition(Indexable.and(chain(first, "AND", this::equality))) : first;
    }

    /** Reads the operands into one list, so that their number does not add to the stack depth. */
    private List<Expression> chain(Operand first, String operator, Supplier<Operand> next) {
        List<Expression> operands = new ArrayList<>(List.of(condition(first)));
        while (tokens.accept(operator)) {
            operands.add(condition(next.get()));
        }
        return operands;
    }

    private Operand equality() {
        Operand left = comparison();
        while (tokens.nextIs("=", "<>", "IS")) {
            if (left.type() == Type.BOOLEAN) {
                countChainedOperator();
            }
            left = left.toCondition(
                    tokens.accept("IS") ? isNull(left.expression()) : equation(left, tokens.next(), comparison()));
        }
        return left;
    }

    /** Refuses {@code TRUE = 0}, which uses a keyword as if it were a name. Other comparisons of unlike types are merely false. */
    private Expression equation(Operand left, Token operator, Operand right) {
        boolean literals = left.expression() instanceof Literal && right.expression() instanceof Literal;
        if (literals && left.type() == Type.BOOLEAN && right.type() != Type.BOOLEAN) {
            throw tokens.error(operator, "TRUE and FALSE cannot be compared with a literal of another type");
        }
        Expression test = compare(operator.text(), equatable(left), equatable(right));
        if (tokens.convertsStrings()) {
            // An index would miss the values of other types.
            return test;
        }
        Operand field = left.type() == Type.FIELD ? left : right;
        Operand other = left.type() == Type.FIELD ? right : left;
        Object value = other.expression() instanceof Literal literal ? literal.value() : null;
        // Float literals are not indexed, because one equals every whole number that rounds to it.
        return operator.text().equals("=") && field.type() == Type.FIELD && value != null && !(value instanceof Float)
                ? Indexable.oneOf(test, field.start().unquoted(), Set.of(value))
                : test;
    }

    private Expression compare(String operator, Expression left, Expression right) {
        return Operators.comparison(operator, left, right, tokens.convertsStrings());
    }

    private Expression isNull(Expression operand) {
        boolean negated = tokens.accept("NOT");
        tokens.expect("NULL");
        return fields -> (operand.evaluate(fields) == null) != negated;
    }

    private Operand comparison() {
        Operand left = sum();
        if (tokens.nextIs("<", "<=", ">", ">=")) {
            return left.toCondition(compare(tokens.next().text(), ordered(left), ordered(sum())));
        }
        boolean negated = tokens.accept("NOT");
        if (tokens.accept("BETWEEN")) {
            return left.toCondition(between(ordered(left), negated));
        }
        if (tokens.nextIs("LIKE", "IN")) {
            return left.toCondition(stringTest(left, negated));
        }
        if (negated) {
            throw tokens.unexpected("BETWEEN, LIKE or IN");
        }
        return left;
    }

    private Expression between(Expression value, boolean negated) {
        Expression low = ordered(sum());
        tokens.expect("AND");
        Expression high = ordered(sum());
        return Operators.between(value, low, high, negated, tokens.convertsStrings());
    }

    private Expression stringTest(Operand left, boolean negated) {
        Token operator = tokens.next();
        if (left.type() != Type.FIELD) {
            throw tokens.error(operator, operator.text() + " needs a name alone before it");
        }
        if (operator.text().equals("LIKE")) {
            LikePattern pattern = pattern();
            return Operators.testString(left.expression(), text -> pattern.matches(text) != negated);
        }
        Set<String> values = strings();
        Expression test = Operators.testString(left.expression(), text -> values.contains(text) != negated);
        return negated ? test : Indexable.oneOf(test, left.start().unquoted(), values);
    }

    private LikePattern pattern() {
        return LikePattern.of(tokens.expectString(), tokens.accept("ESCAPE") ? tokens.expectString() : "");
    }

    /** Not {@code Set.copyOf}, which takes quadratic time for strings whose hash codes are close. */
    private Set<String> strings() {
        Set<String> strings = new HashSet<>();
        tokens.expect("(");
        do {
            strings.add(tokens.expectString());
        } while (tokens.accept(","));
        tokens.expect(")");
        return strings;
    }

    private Operand sum() {
        Operand left = product();
        while (tokens.nextIs("+", "-")) {
            left = arithmetic(left, tokens.next().text().charAt(0), product());
        }
        return left;
    }

    private Operand product() {
        Operand left = unary();
        while (tokens.nextIs("*", "/", "%")) {
            left = arithmetic(left, tokens.next().text().charAt(0), unary());
        }
        return left;
    }

    /** The operand of NOT is a whole comparison: {@code NOT a = 1} means {@code NOT (a = 1)}. */
    private Operand unary() {
        Token start = tokens.peek();
        if (tokens.accept("NOT")) {
            return new Operand(start, Type.BOOLEAN, Operators.not(condition(nested(this::equality))));
        }
        if (tokens.accept("-")) {
            return tokens.peek().kind() == Kind.EXACT
                    ? exact("-", tokens.next())
                    : arithmetic(constant(start, Type.NUMBER, -1L), '*', nested(this::unary));
        }
        return tokens.accept("+") ? nested(this::unary) : primary();
    }

    private Operand nested(Supplier<Operand> inner) {
        if (++nesting > MAX_NESTING) {
            throw tokens.error(tokens.peek(), "nested more than " + MAX_NESTING + " deep");
        }
        Operand operand = inner.get();
        nesting--;
        return operand;
    }

    private Operand primary() {
        Token token = tokens.peek();
        if (tokens.accept("(")) {
            Operand inner = nested(this::or);
            tokens.expect(")");
            return inner;
        }
        if (tokens.nextIs("TRUE", "FALSE")) {
            return constant(tokens.next(), Type.BOOLEAN, token.text().equals("TRUE"));
        }
        if (tokens.accept("NULL")) {
            return constant(token, Type.NULL, null);
        }
        return switch (token.kind()) {
            case STRING -> constant(tokens.next(), Type.STRING, token.unquoted());
            case EXACT -> exact("", tokens.next());
            case APPROXIMATE -> approximate(tokens.next());
            case NAME -> field(tokens.next());
            case SYMBOL, END -> throw tokens.unexpected("a name or a literal");
        };
    }

    private Operand exact(String sign, Token token) {
        try {
            return constant(token, Type.NUMBER, Long.decode(sign + token.text().replaceFirst("[lL]$", "")));
        } catch (NumberFormatException e) {
            throw tokens.error(token, token.text() + " is not a valid long");
        }
    }

    private static Operand approximate(Token token) {
        String text = token.text().toLowerCase(Locale.ROOT);
        return text.endsWith("f")
                ? constant(token, Type.NUMBER, Float.valueOf(text))
                : constant(token, Type.NUMBER, Double.valueOf(text));
    }

    private Operand field(Token token) {
        if (UNSELECTABLE.contains(token.text())) {
            throw tokens.error(token, "a selector may not name " + token.text());
        }
        if (tokens.peek().kind() == Kind.STRING && token.text().matches("(?i)XPATH|XQUERY")) {
            throw tokens.error(token, token.text() + " is not part of Jakarta Messaging");
        }
        String name = token.unquoted();
        return new Operand(token, Type.FIELD, fields -> fields.value(name));
    }

    private static Operand constant(Token token, Type type, @Nullable Object value) {
        return new Operand(token, type, new Literal(value));
    }

    private void countChainedOperator() {
        if (++chainedOperators > MAX_CHAINED_OPERATORS) {
            throw tokens.error(tokens.peek(), "more than " + MAX_CHAINED_OPERATORS + " calculations");
        }
    }

    private Operand arithmetic(Operand left, char operator, Operand right) {
        countChainedOperator();
        return new Operand(
                left.start(), Type.NUMBER, Operators.arithmetic(operator, left.expression(), right.expression()));
    }

    private Expression condition(Operand operand) {
        if (operand.type() == Type.NUMBER || operand.type() == Type.STRING) {
            throw tokens.error(operand.start(), "expected a boolean expression");
        }
        return operand.expression();
    }

    private Expression equatable(Operand operand) {
        if (operand.type() == Type.NULL) {
            throw tokens.error(operand.start(), "NULL cannot be compared; use IS NULL");
        }
        return operand.expression();
    }

    private Expression ordered(Operand operand) {
        if (operand.type() == Type.BOOLEAN || (operand.type() == Type.STRING && !tokens.convertsStrings())) {
            throw tokens.error(operand.start(), "strings and booleans cannot be compared except with = and <>");
        }
        return equatable(operand);
    }
}
