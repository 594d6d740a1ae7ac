package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;

/** The message properties that applications written for Artemis set. They are also stored as ordinary properties. */
final class ArtemisProperties {
    private static final Logger LOG = SafeLogger.of(ArtemisProperties.class);
    private static final String SCHEDULED_DELIVERY = "_AMQ_SCHED_DELIVERY";
    private static final String DUPLICATE_ID = "_AMQ_DUPL_ID";
    private static final AtomicBoolean WARNED = new AtomicBoolean();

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

    /** Warns, once per deployment of the adapter, that a duplicate id has no effect. */
    static void warnOfDuplicateId(MessageProperties properties) {
        if (properties.getExplicit(DUPLICATE_ID) != null && !WARNED.getAndSet(true)) {
            LOG.log(
                    Level.WARNING,
                    "A message has the property {0}, which Reprise does not use to detect duplicates. Set {1} and {2} instead",
                    DUPLICATE_ID,
                    VendorProperty.PUBLISHER_ID.propertyName(),
                    VendorProperty.PUBLISHER_SEQUENCE.propertyName());
        }
    }
}
