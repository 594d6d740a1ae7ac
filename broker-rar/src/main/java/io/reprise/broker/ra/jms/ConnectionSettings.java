package io.reprise.broker.ra.jms;

import org.jspecify.annotations.Nullable;

/**
 * The settings of a new connection. With a null {@code clientId} the application may set one. With {@code sendsDirect},
 * messages are direct unless they set {@code JMS_Reprise_DeliveryMode}.
 */
public record ConnectionSettings(@Nullable String clientId, DeserializationAllowList allowList, boolean sendsDirect) {
    /** No client id, unrestricted deserialization and guaranteed delivery. */
    public static final ConnectionSettings DEFAULTS =
            new ConnectionSettings(null, DeserializationAllowList.EVERYTHING, false);

    public ConnectionSettings sendingDirect() {
        return new ConnectionSettings(clientId, allowList, true);
    }
}
