package io.reprise.broker.ra.jms;

import org.jspecify.annotations.Nullable;

/**
 * The settings with which a connection is opened.
 *
 * @param clientId the client id, or null to let the application set one
 * @param allowList the classes that an ObjectMessage may deserialize
 * @param sendsDirect whether messages are sent as direct messages unless they set {@code JMS_Reprise_DeliveryMode}
 */
public record ConnectionSettings(@Nullable String clientId, DeserializationAllowList allowList, boolean sendsDirect) {
    /** No client id, unrestricted deserialization and guaranteed delivery. */
    public static final ConnectionSettings DEFAULTS =
            new ConnectionSettings(null, DeserializationAllowList.EVERYTHING, false);

    public ConnectionSettings sendingDirect() {
        return new ConnectionSettings(clientId, allowList, true);
    }
}
