package io.reprise.broker.model.selector;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A condition together with its {@link #requirements}, which are derived on demand. */
record Indexable(Expression condition, Supplier<List<Set<Equality>>> required) implements Expression {
    /** OR multiplies the requirements of its sides. Leaving some out only makes an index less selective. */
    private static final int MAX_REQUIREMENTS = 16;

    /** Wraps a condition that is true only if the field has one of the values. */
    static Expression oneOf(Expression condition, String field, Set<?> values) {
        return new Indexable(
                condition,
                () -> List.of(
                        values.stream().map(value -> new Equality(field, value)).collect(Collectors.toSet())));
    }

    static Expression and(Expression left, Expression right) {
        return new Indexable(Operators.and(left, right), () -> {
            List<Set<Equality>> both = new ArrayList<>(left.requirements());
            both.addAll(right.requirements());
            return both;
        });
    }

    static Expression or(Expression left, Expression right) {
        return new Indexable(Operators.or(left, right), () -> unions(left.requirements(), right.requirements()));
    }

    /** Pairs the requirements on the same fields first, as in {@code (a = 1 AND b = 2) OR (a = 3 AND b = 4)}. */
    private static List<Set<Equality>> unions(List<Set<Equality>> left, List<Set<Equality>> right) {
        List<Set<Equality>> unions = new ArrayList<>();
        for (boolean sameField : new boolean[] {true, false}) {
            for (Set<Equality> one : left) {
                for (Set<Equality> other : right) {
                    if (unions.size() < MAX_REQUIREMENTS && anyField(one).equals(anyField(other)) == sameField) {
                        Set<Equality> union = new HashSet<>(one);
                        union.addAll(other);
                        unions.add(union);
                    }
                }
            }
        }
        return unions;
    }

    private static String anyField(Set<Equality> choices) {
        return choices.iterator().next().field();
    }

    @Override
    public @Nullable Object evaluate(Fields fields) {
        return condition.evaluate(fields);
    }

    @Override
    public List<Set<Equality>> requirements() {
        return required.get();
    }
}
