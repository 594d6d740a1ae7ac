package io.reprise.broker.model.selector;

/** A field and its value (a String, Boolean or Double), as a key for indexes of selectors. */
public record Equality(String field, Object value) {
    /** Numbers that a selector finds equal become the same key, unless one of them is a Float. */
    public Equality {
        if (value instanceof Number number) {
            value = number.doubleValue() + 0.0; // adding zero removes the sign of -0.0
        }
    }
}
