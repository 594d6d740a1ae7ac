package io.reprise.broker.ra.jms;

import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.settings.NameRule;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Derives the name of the topic endpoint that stores a durable subscription: {@code <client id>.<name>}, or only the
 * name if there is no client id. Dots and backslashes in either part are escaped with a backslash, so that different
 * subscriptions get different names. Clients and message-driven beans use the same mapping.
 */
public final class SubscriptionEndpoint {
    private static final int MAX_CHARACTERS = 200;
    private static final int KEPT_CHARACTERS = 128;

    /** What an endpoint name cannot have, although clients derive subscription names from addresses with wildcards. */
    private static final Pattern ILLEGAL = Pattern.compile("[" + NameRule.FORBIDDEN + "]|^/|/\\z");

    private SubscriptionEndpoint() {}

    /** Throws INVALID_PARAMETER if the result is empty or reserved. */
    public static String nameOf(@Nullable String clientId, String subscriptionName) {
        return ofEscaped(
                clientId == null || clientId.isEmpty()
                        ? escaped(subscriptionName)
                        : escaped(clientId) + "." + escaped(subscriptionName));
    }

    /** Like {@link #nameOf}, for a name whose parts are escaped and joined already, as Artemis's client does. */
    public static String ofEscaped(String name) {
        String plain = shortened(name);
        return EndpointName.ofNew(ILLEGAL.matcher(plain).find() ? shortened(legal(name)) : plain)
                .text();
    }

    /** Writes each illegal character as a backslash and its code, a sequence that {@link #escaped} never produces. */
    private static String legal(String name) {
        return ILLEGAL.matcher(name)
                .replaceAll(found ->
                        "\\\\" + HexFormat.of().toHexDigits((byte) found.group().charAt(0)));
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
