package io.reprise.broker.model.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The message properties that carry keys; see docs/message-keys.md. They are stored and delivered like any other
 * property, and their values are compared as text.
 */
public final class KeyProperties {
    /** A message is dropped if its destination has recently accepted one with the same value. */
    public static final String DUPLICATE_ID = "JMS_Reprise_DuplicateId";

    /** The message replaces the one with the same value that waits for its delivery time on the same destination. */
    public static final String SCHEDULE_KEY = "JMS_Reprise_ScheduleKey";

    /** The message withdraws the one whose {@link #SCHEDULE_KEY} has this value, and is not delivered itself. */
    public static final String CANCEL_SCHEDULED = "JMS_Reprise_CancelScheduled";

    /** Artemis's name for {@link #DUPLICATE_ID}. */
    public static final String ARTEMIS_DUPLICATE_ID = "_AMQ_DUPL_ID";

    /** Set by WildFly's JMS bridge on the messages that it forwards. */
    public static final String ARTEMIS_BRIDGED_IDS = "AMQ_BRIDGE_MSG_ID_LIST";

    /** The names that a protocol must pass on, although Jakarta Messaging reserves their prefix. */
    public static final List<String> VENDOR_NAMES = List.of(DUPLICATE_ID, SCHEDULE_KEY, CANCEL_SCHEDULED);

    private KeyProperties() {}

    /** Returns a property's value as text, or null if the message does not have the property. */
    public static @Nullable String text(Message message, String name) {
        Object value = message.properties().get(name);
        return value == null ? null : value.toString();
    }

    /** Returns the duplicate id under either name, or null if there is none. */
    public static @Nullable String duplicateId(Message message) {
        String own = text(message, DUPLICATE_ID);
        String id = own == null ? text(message, ARTEMIS_DUPLICATE_ID) : own;
        return id == null || id.isEmpty() ? null : id;
    }

    /** Throws {@code INVALID_PARAMETER} if a key is empty, contradicts another, or is on a direct message. */
    public static void check(Message message) {
        Map<String, Object> properties = message.properties();
        if (properties.isEmpty()) {
            return;
        }
        for (String name : VENDOR_NAMES) {
            Object value = properties.get(name);
            if (value instanceof Boolean || "".equals(value)) {
                throw invalid(name, "'" + value + "'", "a key: a number, or text that is not empty");
            }
            if (value != null && !message.deliveryMode().isGuaranteed()) {
                throw invalid(name, "on a direct message", "on a persistent or non-persistent message");
            }
        }
        String id = text(message, DUPLICATE_ID);
        String artemisId = text(message, ARTEMIS_DUPLICATE_ID);
        if (id != null && artemisId != null && !id.equals(artemisId)) {
            throw invalid(DUPLICATE_ID, "another value than " + ARTEMIS_DUPLICATE_ID, "one duplicate id");
        }
        if (properties.containsKey(CANCEL_SCHEDULED) && (properties.containsKey(SCHEDULE_KEY) || message.retained())) {
            throw invalid(
                    CANCEL_SCHEDULED,
                    message.retained() ? "on a retained message" : "together with " + SCHEDULE_KEY,
                    "on a message that only cancels");
        }
    }

    private static BrokerException invalid(String name, String actual, String allowed) {
        return BrokerException.refused(ErrorCode.INVALID_PARAMETER, "property " + name, actual, allowed);
    }
}
