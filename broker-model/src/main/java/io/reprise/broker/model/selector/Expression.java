package io.reprise.broker.model.selector;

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
}
