package io.reprise.broker.model.object;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;

import io.reprise.broker.model.forwarding.Forwarded;
import io.reprise.broker.model.settings.AttributeValues;
import java.util.List;
import java.util.Optional;

/**
 * Administers the configuration objects of one VPN. A change is durable when its call returns. A rejected change has no
 * effect, and throws a {@link io.reprise.broker.model.error.BrokerException}. Thread-safe.
 */
public interface VpnObjects {
    @Forwarded(QUERY)
    Optional<ObjectView> find(ObjectName name);

    /**
     * Returns a page of the objects with the given kind and parent, sorted by name.
     *
     * @param parent empty for a top-level kind
     * @param afterName the exclusive lower bound; empty for the first page
     * @param limit at least 1
     */
    @Forwarded(QUERY)
    List<ObjectView> page(ObjectKind kind, String parent, String afterName, int limit);

    /** Returns the number of objects with the given kind and parent. */
    @Forwarded(QUERY)
    int count(ObjectKind kind, String parent);

    /**
     * Creates an object.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code ALREADY_EXISTS}, {@code NOT_FOUND} if the parent is
     *     missing, {@code NOT_ALLOWED} if it refers to a missing object, or if the name is invalid
     */
    @Forwarded(CHANGE)
    ObjectView create(ObjectName name, AttributeValues values);

    /**
     * Changes an object's settings.
     *
     * @param expectedVersion the version it must still have, or -1 for any
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}, {@code VERSION_CONFLICT}, {@code
     *     NOT_ALLOWED}
     */
    @Forwarded(CHANGE)
    ObjectView change(ObjectName name, AttributeValues values, long expectedVersion);

    /**
     * Deletes an object and its children.
     *
     * @param expectedVersion the version it must still have, or -1 for any
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}, {@code VERSION_CONFLICT}; {@code
     *     NOT_ALLOWED} if it is built in or other objects refer to it
     */
    @Forwarded(CHANGE)
    void delete(ObjectName name, long expectedVersion);
}
