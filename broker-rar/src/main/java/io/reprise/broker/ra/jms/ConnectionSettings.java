package io.reprise.broker.ra.jms;

import org.jspecify.annotations.Nullable;

/**
 * The settings of a new connection. With a null {@code clientId} the application may set one. With {@code sendsDirect},
 * messages are direct unless they set {@code JMS_Reprise_DeliveryMode}.
 */
public record ConnectionSettings(
        @Nullable String clientId, DeserializationPolicy deserialization, boolean sendsDirect) {
    /** No client id, no deserialization lists of its own and guaranteed delivery. */
    public static final ConnectionSettings DEFAULTS =
            new ConnectionSettings(null, DeserializationPolicy.DEFAULT, false);

    public ConnectionSettings sendingDirect() {
        return new ConnectionSettings(clientId, deserialization, true);
    }
}
