package io.reprise.broker.model.endpoint;

/**
 * The maximum number of messages reserved for a session but not yet passed to the application.
 *
 * @param count the number of messages; 0 is {@link #INHERIT}, and a negative value is {@link #NONE}
 */
public record Prefetch(int count) {
    /** Disables prefetch, so messages are fetched on demand. The management API calls it {@code none}. */
    public static final Prefetch NONE = new Prefetch(-1);

    /** Uses the enclosing level's setting, or {@link #defaultCount} if no level has one. */
    public static final Prefetch INHERIT = new Prefetch(0);

    public Prefetch {
        count = Math.max(count, -1);
    }

    /** Returns this value, or {@code parent} if this is {@link #INHERIT}. */
    public Prefetch over(Prefetch parent) {
        return equals(INHERIT) ? parent : this;
    }

    /** Returns the number of messages to prefetch: the default for {@link #INHERIT}, and 0 for {@link #NONE}. */
    public int ahead(EndpointKind kind) {
        return equals(INHERIT) ? defaultCount(kind) : Math.max(count, 0);
    }

    /** Returns the default prefetch count for an endpoint kind. */
    public static int defaultCount(EndpointKind kind) {
        return kind == EndpointKind.QUEUE ? 5 : 64;
    }
}
