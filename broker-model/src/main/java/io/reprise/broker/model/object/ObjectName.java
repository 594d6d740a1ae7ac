package io.reprise.broker.model.object;

import java.util.Comparator;

/**
 * Identifies a configuration object within a VPN. Ordered by kind, parent and name.
 *
 * @param parent the parent object's name; empty for a top-level kind
 * @param name a name that is valid for the kind
 */
public record ObjectName(ObjectKind kind, String parent, String name) implements Comparable<ObjectName> {
    private static final Comparator<ObjectName> ORDER = Comparator.comparing(ObjectName::kind)
            .thenComparing(ObjectName::parent)
            .thenComparing(ObjectName::name);

    /** Returns the name of a top-level object. */
    public static ObjectName of(ObjectKind kind, String name) {
        return new ObjectName(kind, "", name);
    }

    /** Returns the name of the parent object, which must exist. */
    public ObjectName owner() {
        return of(kind.parent().orElseThrow(), parent);
    }

    /** Returns a label for error and log messages, such as {@code ACL profile 'sensors'}. */
    public String label() {
        String ownLabel = kind.text() + " '" + name + "'";
        return kind.parent().isEmpty() ? ownLabel : ownLabel + " of " + owner().label();
    }

    @Override
    public int compareTo(ObjectName other) {
        return ORDER.compare(this, other);
    }
}
