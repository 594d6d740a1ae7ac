package io.reprise.broker.model.selector;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A condition together with its {@link #requiredValues}. */
record Indexable(Expression condition, Function<Set<String>, Set<String>> required) implements Expression {
    /** Wraps a condition that is true only if the field has one of the values. */
    static Expression oneOf(Expression condition, String field, Set<String> values) {
        return new Indexable(condition, names -> names.contains(field) ? values : Set.of());
    }

    static Expression and(Expression left, Expression right) {
        return new Indexable(Operators.and(left, right), names -> {
            Set<String> values = left.requiredValues(names);
            return values.isEmpty() ? right.requiredValues(names) : values;
        });
    }

    static Expression or(Expression left, Expression right) {
        return new Indexable(Operators.or(left, right), names -> {
            Set<String> values = new HashSet<>(left.requiredValues(names));
            Set<String> others = right.requiredValues(names);
            if (values.isEmpty() || others.isEmpty()) {
                return Set.of();
            }
            values.addAll(others);
            return values;
        });
    }

    @Override
    public @Nullable Object evaluate(Fields fields) {
        return condition.evaluate(fields);
    }

    @Override
    public Set<String> requiredValues(Set<String> names) {
        return required.apply(names);
    }
}
