package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;

/** The message properties that applications written for Artemis set. They are also stored as ordinary properties. */
final class ArtemisProperties {
    private static final String SCHEDULED_DELIVERY = "_AMQ_SCHED_DELIVERY";

    private ArtemisProperties() {}

    /** Returns the scheduled delivery time in epoch milliseconds, or 0 if there is none. */
    static long scheduledTimeMillis(MessageProperties properties) {
        Object value = properties.getExplicit(SCHEDULED_DELIVERY);
        if (value == null) {
            return 0;
        }
        try {
            return Math.max(0, value instanceof Number number ? number.longValue() : Long.parseLong(value.toString()));
        } catch (NumberFormatException e) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, "property " + SCHEDULED_DELIVERY, value, "milliseconds since 1970");
        }
    }
}
