package io.reprise.broker.model.vpn;

import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointMessages;

/**
 * The singleton for consumers, attempt limits, back-off, expiry and dead-lettering. Thread-safe. Calls take no part in the caller's
 * transaction. A refused call throws {@link io.reprise.broker.model.error.BrokerException}.
 */
public interface Redelivery {
    String JNDI_NAME = "java:global/broker-ear/broker-ejb/Redelivery";

    /** Reads an endpoint's messages without consuming them. An empty selector matches all messages. */
    Browse browse(Caller caller, EndpointKind kind, String endpointName, String selector);

    /** Returns the actions on an endpoint's messages. A client may list and delete them; the others need an administrator. */
    EndpointMessages messages(Caller caller, EndpointKind kind, String endpointName);
}
