package io.reprise.broker.model.selector;

import java.util.Set;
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
        return Set.of();
    }
}
