package io.reprise.broker.model.selector;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A compiled selector, or a part of one. Immutable and thread-safe. */
@FunctionalInterface
public interface Expression {
    /** The header fields and properties of one message. */
    interface Fields {
        /** Returns null if the message has no such field. */
        @Nullable
        Object value(String name);
    }

    /** Returns a Boolean, a Number or a String, or null for unknown. */
    @Nullable
    Object evaluate(Fields fields);

    /**
     * Returns strings of which one must be the value of one of the named fields for this expression to be true. An index on those
     * fields can then find all matches. Empty if no such strings are known.
     */
    default Set<String> requiredValues(Set<String> names) {
        for (Set<Equality> choices : requirements()) {
            if (choices.stream().allMatch(each -> names.contains(each.field()) && each.value() instanceof String)) {
                return choices.stream().map(each -> (String) each.value()).collect(Collectors.toSet());
            }
        }
        return Set.of();
    }

    /** Returns necessary conditions: this expression is true only if at least one equality of each set holds. */
    default List<Set<Equality>> requirements() {
        return List.of();
    }
}
