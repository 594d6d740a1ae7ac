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
    /** OR has a requirement for each field that its operands name. Leaving some out only makes an index less selective. */
    private static final int MAX_REQUIREMENTS = 16;

    /** Wraps a condition that is true only if the field has one of the values. */
    static Expression oneOf(Expression condition, String field, Set<?> values) {
        return new Indexable(
                condition,
                () -> List.of(
                        values.stream().map(value -> new Equality(field, value)).collect(Collectors.toSet())));
    }

    static Expression and(List<Expression> operands) {
        return new Indexable(
                Operators.and(operands),
                () -> requirementsOf(operands).stream().flatMap(List::stream).toList());
    }

    static Expression or(List<Expression> operands) {
        return new Indexable(Operators.or(operands), () -> unions(requirementsOf(operands)));
    }

    /** A loop, because a stream would need more stack for each level of brackets than the parser did. */
    private static List<List<Set<Equality>>> requirementsOf(List<Expression> operands) {
        List<List<Set<Equality>>> all = new ArrayList<>(operands.size());
        for (Expression operand : operands) {
            all.add(operand.requirements());
        }
        return all;
    }

    /** For {@code (a = 1 AND b = 2) OR (a = 3 AND b = 4)}, returns that a is 1 or 3, and that b is 2 or 4. */
    private static List<Set<Equality>> unions(List<List<Set<Equality>>> alternatives) {
        if (alternatives.stream().anyMatch(List::isEmpty)) {
            return List.of();
        }
        return alternatives.stream()
                .flatMap(List::stream)
                .map(Indexable::anyField)
                .distinct()
                .limit(MAX_REQUIREMENTS)
                .map(field -> union(alternatives, field))
                .distinct()
                .toList();
    }

    /** Takes one requirement of each alternative, on this field if it has one. */
    private static Set<Equality> union(List<List<Set<Equality>>> alternatives, String field) {
        Set<Equality> union = new HashSet<>();
        for (List<Set<Equality>> required : alternatives) {
            union.addAll(required.stream()
                    .filter(choices -> anyField(choices).equals(field))
                    .findFirst()
                    .orElse(required.get(0)));
        }
        return union;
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
