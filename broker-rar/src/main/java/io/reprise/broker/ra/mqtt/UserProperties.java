package io.reprise.broker.ra.mqtt;

import io.netty.handler.codec.mqtt.MqttProperties.StringPair;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.SpecialProperties;
import io.reprise.broker.model.message.VendorProperty;
import io.reprise.broker.ra.jms.message.OutboundMessages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Converts the user properties of a PUBLISH or will, which are all text, to the properties and fields that other protocols see. */
final class UserProperties {
    private static final String GROUP_SEQUENCE = "JMSXGroupSeq";
    private static final String PUBLISHER_ID = VendorProperty.PUBLISHER_ID.propertyName();
    private static final String PUBLISHER_SEQUENCE = VendorProperty.PUBLISHER_SEQUENCE.propertyName();

    /** The names besides the message keys that are accepted although Jakarta Messaging reserves them [JMS 3.1 §3.5.1]. */
    private static final Set<String> SETTABLE = Set.of(
            GROUP_SEQUENCE,
            PUBLISHER_ID,
            PUBLISHER_SEQUENCE,
            VendorProperty.CLOSURE.propertyName(),
            SpecialProperties.PRESERVE_UNDELIVERED);

    private UserProperties() {}

    /**
     * Applies the first value of each name, or throws {@code INVALID_PARAMETER}.
     *
     * @return the pairs to store for MQTT subscribers; empty if the message's properties already reproduce them
     */
    static List<StringPair> apply(List<StringPair> pairs, MessageBuilder message) {
        if (pairs.isEmpty()) {
            return pairs;
        }
        Map<String, Object> values = new LinkedHashMap<>();
        for (StringPair pair : pairs) {
            if (isOrdinary(pair.key) || SETTABLE.contains(pair.key)) {
                values.computeIfAbsent(pair.key, name -> typed(name, pair.value));
            }
        }
        OutboundMessages.applyProperties(message, values);
        if (values.size() == pairs.size() && values.keySet().stream().allMatch(UserProperties::isOrdinary)) {
            return List.of();
        }
        // A subscriber that forwards the message with its publisher sequence would have it dropped as a duplicate.
        return pairs.stream()
                .filter(pair -> !pair.key.equals(PUBLISHER_ID) && !pair.key.equals(PUBLISHER_SEQUENCE))
                .toList();
    }

    /** Whether the property is stored as it was sent. */
    private static boolean isOrdinary(String name) {
        return name.startsWith("JMS")
                ? name.equals("JMSXGroupID") || KeyProperties.VENDOR_NAMES.contains(name)
                : !name.isEmpty();
    }

    private static Object typed(String name, String text) {
        try {
            if (name.equals(GROUP_SEQUENCE)) {
                return Integer.valueOf(text.strip());
            }
            return name.equals(PUBLISHER_SEQUENCE) ? Long.valueOf(text.strip()) : text;
        } catch (NumberFormatException e) {
            throw BrokerException.refused(ErrorCode.INVALID_PARAMETER, "property " + name, text, "a whole number");
        }
    }
}
