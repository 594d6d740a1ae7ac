package io.reprise.broker.ra.jms;

import io.reprise.broker.model.endpoint.EndpointName;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Where a durable subscription lives: in a topic endpoint named after the client id and the subscription's name, {@code
 * <client id>.<name>}, dots and backslashes within either escaped by a backslash so that no two subscriptions share one; a
 * subscription without client id has its name alone. Clients and beans find the same subscription by it.
 */
public final class SubscriptionEndpoint {
    private static final int MAX_CHARACTERS = 200;
    private static final int KEPT_CHARACTERS = 128;

    private SubscriptionEndpoint() {}

    /**
     * The endpoint's name.
     *
     * @throws io.reprise.broker.model.error.BrokerException INVALID_PARAMETER if it makes no endpoint name
     */
    public static String nameOf(@Nullable String clientId, String subscriptionName) {
        String name = clientId == null || clientId.isEmpty()
                ? escaped(subscriptionName)
                : escaped(clientId) + "." + escaped(subscriptionName);
        return EndpointName.ofNew(shortened(name)).text();
    }

    /** Subscription names of 128 characters must work with any client id [JMS 3.1 §8.3], so the end of a long name is hashed. */
    private static String shortened(String name) {
        if (name.codePointCount(0, name.length()) <= MAX_CHARACTERS) {
            return name;
        }
        return name.substring(0, name.offsetByCodePoints(0, KEPT_CHARACTERS)) + "~"
                + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    private static String escaped(String part) {
        return part.replace("\\", "\\\\").replace(".", "\\.");
    }
}
