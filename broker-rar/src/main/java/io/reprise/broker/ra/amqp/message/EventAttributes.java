package io.reprise.broker.ra.amqp.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Gives the attributes of a CloudEvent the one form that selectors and other protocols see. The AMQP binding of CloudEvents allows several. */
final class EventAttributes {
    private static final String PREFIX = "cloudEvents_";
    private static final String COLON_PREFIX = "cloudEvents:";

    private EventAttributes() {}

    static boolean isAttribute(String name) {
        return name.startsWith(PREFIX) || name.startsWith(COLON_PREFIX);
    }

    /** Renames the attributes, and turns timestamps into RFC 3339 text. Throws {@code INVALID_PARAMETER} if an attribute has two values. */
    static void normalize(Map<String, Object> properties, Set<String> timestamps) {
        Map<String, Object> sent = new LinkedHashMap<>(properties);
        properties.clear();
        sent.forEach((name, value) -> {
            if (!isAttribute(name)) {
                properties.put(name, value);
            } else if (timestamps.contains(name) && value instanceof Long millis) {
                put(properties, name, Instant.ofEpochMilli(millis).toString());
            } else {
                put(properties, name, value);
            }
        });
    }

    private static void put(Map<String, Object> properties, String sentName, Object value) {
        String name = PREFIX + sentName.substring(PREFIX.length());
        Object other = properties.put(name, value);
        if (other != null && !other.equals(value)) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, "property " + name, "another value with " + COLON_PREFIX, "one value");
        }
    }
}
