package io.reprise.broker.model.object;

import io.reprise.broker.model.settings.AttributeValues;

/**
 * The configuration of an object. Immutable.
 *
 * @param values the values of its kind's attributes
 * @param version increases with every change
 * @param createdMillis when it was created, in Unix milliseconds. A divert counts as new whenever its route changes
 */
public record ObjectView(ObjectName name, AttributeValues values, long version, long createdMillis) {
    /** Returns the next version of this object, with the given values. */
    public ObjectView with(AttributeValues changed) {
        return new ObjectView(name, changed, version + 1, createdMillis);
    }
}
