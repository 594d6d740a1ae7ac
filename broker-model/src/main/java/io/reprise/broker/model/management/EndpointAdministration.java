package io.reprise.broker.model.management;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.forwarding.Forwarded;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import java.util.Optional;

/**
 * Manages the durable endpoints of one VPN, for an administrator or for a client within its permissions. A change is durable when its call
 * returns. A rejected change has no effect, and throws a {@link io.reprise.broker.model.error.BrokerException} that names the object and
 * the actual and allowed values; the code is {@code ACCESS_DENIED} if the client lacks permission. Thread-safe; one thread per VPN commits
 * changes and publishes in a single order [LOG.md L6].
 */
public interface EndpointAdministration {
    /**
     * Creates an endpoint with its subscriptions. A topic endpoint has at most one subscription. A client owns the
     * endpoints that it creates. The VPN's {@linkplain RetryDefaults#applyTo retry defaults} apply where the caller has set no value.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code ALREADY_EXISTS}, {@code NOT_ALLOWED}
     */
    @Forwarded(CHANGE)
    EndpointView createEndpoint(
            EndpointKind kind, String name, EndpointSettings settings, List<TopicFilter> subscriptions);

    /**
     * Like {@link #createEndpoint}, but leaves an endpoint of that name as it is, whatever its settings and subscriptions.
     *
     * @return whether this call created it
     */
    @Forwarded(CHANGE)
    boolean createEndpointIfAbsent(
            EndpointKind kind, String name, EndpointSettings settings, List<TopicFilter> subscriptions);

    /**
     * Changes the settings of an endpoint.
     *
     * @param expectedVersion the version it must still have, or -1 for any
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}, or {@code VERSION_CONFLICT}
     */
    @Forwarded(CHANGE)
    EndpointView changeEndpoint(EndpointKind kind, String name, EndpointSettings settings, long expectedVersion);

    /** Deletes an endpoint without checking its version. */
    @Forwarded(CHANGE)
    void deleteEndpoint(EndpointKind kind, String name);

    /**
     * Deletes an endpoint and its messages; its flows end.
     *
     * @param expectedVersion the version it must still have, or -1 for any
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}, or {@code VERSION_CONFLICT}
     */
    @Forwarded(CHANGE)
    void deleteEndpoint(EndpointKind kind, String name, long expectedVersion);

    @Forwarded(QUERY)
    Optional<EndpointView> endpoint(EndpointKind kind, String name);

    /**
     * Adds a subscription. A topic endpoint can have only one.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code ALREADY_EXISTS}, {@code NOT_FOUND} (endpoint),
     *     {@code NOT_ALLOWED}
     */
    @Forwarded(CHANGE)
    void addSubscription(EndpointKind kind, String name, TopicFilter filter);

    /**
     * Checks that the caller may subscribe to the filter, without changing anything. An administrator always may.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code ACCESS_DENIED}
     */
    @Forwarded(QUERY)
    void requireSubscribe(TopicFilter filter);

    /** Removes every message that is not in flight, and returns the number removed. */
    @Forwarded(CHANGE)
    long purge(EndpointKind kind, String name);

    /** @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND} */
    @Forwarded(QUERY)
    EndpointStatistics endpointStatistics(EndpointKind kind, String name);

    /**
     * Returns the endpoint's condition. Does not wait for the database.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}
     */
    @Forwarded(QUERY)
    EndpointHealth endpointHealth(EndpointKind kind, String name);
}
