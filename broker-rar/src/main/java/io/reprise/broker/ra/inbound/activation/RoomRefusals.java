package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.ra.jms.ExceptionChains;

/** Recognises a delivery that failed because the heap's limit or the VPN's reserve refused a send. Its message is not to blame for that. */
final class RoomRefusals {
    /** The cause of the pause. The broker's own text has figures that change with each probe. */
    static final String OUTAGE =
            "the broker has no room for what it sends (see the alarms heap-filling and vpn-spool-filling)";

    private RoomRefusals() {}

    static boolean caused(Throwable failure) {
        return ExceptionChains.of(failure).stream()
                .anyMatch(cause -> cause instanceof BrokerException refusal && refusal.keepsRoom());
    }
}
