package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.message.VendorProperty;
import jakarta.jms.MessageFormatException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.apache.qpid.jms.message.JmsMessagePropertySupport;
import org.jspecify.annotations.Nullable;

/**
 * The properties of one message: the explicitly set ones and, for a received message, the computed ones. The map is
 * shared with stored messages and copies, and is copied on write. Not thread-safe.
 *
 * <p>Other protocols allow names that are not identifiers, such as {@code X-B3-TraceId}. Those can be read, but not set
 * [JMS 3.1 §3.5.1]. They are not listed either, so that an application can copy all listed properties.
 */
final class MessageProperties {
    private Map<String, Object> values;
    private boolean shared = true;
    private @Nullable ReceivedProperties received;

    MessageProperties() {
        this(Map.of(), null);
    }

    MessageProperties(Map<String, Object> values, @Nullable ReceivedProperties received) {
        this.values = values;
        this.received = received;
    }

    MessageProperties copy() {
        shared = true;
        return new MessageProperties(values, received);
    }

    @Nullable
    Object get(String name) {
        Object origin = received == null ? null : received.origin(name);
        Object value = origin == null ? values.get(name) : origin;
        if (value instanceof byte[] bytes) {
            return bytes.clone();
        }
        return value != null || received == null ? value : received.value(name);
    }

    /** Returns an explicitly set property, ignoring the computed properties of a received message. */
    @Nullable
    Object getExplicit(String name) {
        return values.get(name);
    }

    boolean exists(String name) {
        return get(name) != null;
    }

    Set<String> names() {
        Set<String> names = new LinkedHashSet<>(values.keySet());
        names.removeIf(name -> !isIdentifier(name));
        if (received != null) {
            received.addNamesTo(names);
        }
        return names;
    }

    private static boolean isIdentifier(String name) {
        try {
            JmsMessagePropertySupport.checkPropertyNameIsValid(name, true);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Sets a property. A null value removes it, which readers cannot distinguish from a stored null. */
    void set(String name, @Nullable Object value) throws MessageFormatException {
        JmsMessagePropertySupport.checkPropertyNameIsValid(name, true);
        if (value instanceof Character && !NonStandardProperties.includes(name, value)) {
            throw new MessageFormatException(
                    "property " + name + ": a Character; allowed: Boolean, Byte, Short, Integer,"
                            + " Long, Float, Double, String [JMS 3.1 §3.5.4]");
        }
        if (value != null) {
            VendorProperty.check(name, value);
        }
        setUnchecked(name, value);
    }

    /** Sets a property without validating its name or type. A null value removes it. */
    void setUnchecked(String name, @Nullable Object value) {
        if (value != null) {
            mutableValues().put(name, value);
        } else if (values.containsKey(name)) {
            mutableValues().remove(name);
        }
    }

    void clear() {
        values = Map.of();
        shared = true;
        received = null;
    }

    /** Returns the user properties, which the caller may keep. Vendor properties are stored as message fields. */
    Map<String, Object> toStore() {
        shared = true;
        for (String name : values.keySet()) {
            if (VendorProperty.isReserved(name)) {
                return withoutVendorProperties();
            }
        }
        return values;
    }

    private Map<String, Object> withoutVendorProperties() {
        Map<String, Object> result = new LinkedHashMap<>(values);
        result.keySet().removeIf(VendorProperty::isReserved);
        return result;
    }

    private Map<String, Object> mutableValues() {
        if (shared) {
            values = new LinkedHashMap<>(values);
            shared = false;
        }
        return values;
    }
}
