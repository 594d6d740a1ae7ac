package io.reprise.broker.model.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The properties by which clients of Artemis and TIBCO EMS set a message's fields; see docs/message-keys.md. The engine applies them to
 * every publish, whatever its protocol. They are also stored as ordinary properties.
 */
public final class SpecialProperties {
    /** The delivery time in epoch milliseconds, unless the protocol's own field gives one. */
    public static final String SCHEDULED_DELIVERY = "_AMQ_SCHED_DELIVERY";

    /** False makes a message ineligible for a dead message queue. */
    public static final String PRESERVE_UNDELIVERED = "JMS_TIBCO_PRESERVE_UNDELIVERED";

    private static final String GROUP_ID = "JMSXGroupID";
    private static final String ARTEMIS_GROUP_ID = "_AMQ_GROUP_ID";

    private SpecialProperties() {}

    /** Returns the unchanged message if no property applies. Idempotent; throws {@code INVALID_PARAMETER} for an invalid value. */
    public static Message apply(Message message) {
        Map<String, Object> properties = message.properties();
        Message result = message;
        Object scheduled = properties.get(SCHEDULED_DELIVERY);
        if (scheduled != null && message.deliveryTimeMillis() == 0) {
            result = result.withDeliveryTimeMillis(scheduledTimeMillis(scheduled));
        }
        if (message.dmqEligible() && !isDmqEligible(properties.get(PRESERVE_UNDELIVERED))) {
            result = result.withoutDmqEligibility();
        }
        Object group = properties.get(ARTEMIS_GROUP_ID);
        if (group != null && !properties.containsKey(GROUP_ID)) {
            Map<String, Object> withGroup = new LinkedHashMap<>(properties);
            withGroup.put(GROUP_ID, group.toString());
            result = result.withProperties(withGroup);
        }
        return result;
    }

    /** Reads a value of {@link #PRESERVE_UNDELIVERED}. Returns true unless it is explicitly false. */
    public static boolean isDmqEligible(@Nullable Object value) {
        return value == null || !value.toString().equalsIgnoreCase("false");
    }

    /** Reads a value of {@link #SCHEDULED_DELIVERY}, which is a number or its text. Returns 0 for null. */
    public static long scheduledTimeMillis(@Nullable Object value) {
        if (value == null) {
            return 0;
        }
        try {
            return Math.max(
                    0,
                    value instanceof Number number
                            ? number.longValue()
                            : Long.parseLong(value.toString().strip()));
        } catch (NumberFormatException e) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, "property " + SCHEDULED_DELIVERY, value, "milliseconds since 1970");
        }
    }
}
