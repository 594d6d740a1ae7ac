package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.memory.SharedRoom;
import io.reprise.broker.ra.jms.ExceptionChains;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;

/** Recognises a delivery that failed because the heap's limit or the VPN's reserve refused a send. Its message is not to blame for that. */
final class RoomRefusals {
    /** The cause of the pause. The broker's own text has figures that change with each probe. */
    static final String OUTAGE =
            "the broker has no room for what it sends (see the alarms heap-filling and vpn-spool-filling)";

    private RoomRefusals() {}

    static boolean caused(Throwable failure) {
        return ExceptionChains.of(failure).stream()
                .anyMatch(cause ->
                        hasQuotaCode(cause) && SharedRoom.refused(ErrorCode.VPN_QUOTA_EXCEEDED, cause.getMessage()));
    }

    private static boolean hasQuotaCode(Throwable cause) {
        String slug = ErrorCode.VPN_QUOTA_EXCEEDED.slug();
        return (cause instanceof BrokerException broker && broker.code() == ErrorCode.VPN_QUOTA_EXCEEDED)
                || (cause instanceof JMSException checked && slug.equals(checked.getErrorCode()))
                || (cause instanceof JMSRuntimeException unchecked && slug.equals(unchecked.getErrorCode()));
    }
}
