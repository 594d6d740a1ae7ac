package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import jakarta.jms.JMSException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.jms.message.JmsMessagePropertySupport;
import org.jspecify.annotations.Nullable;

/**
 * Properties of type {@code byte[]} or Character, which Artemis allows and Camel sets. They are stored in the {@link CoreEnvelope},
 * like those of remote Artemis clients, so selectors and other protocols do not see them.
 */
public final class NonStandardProperties {
    /** The names of headers, and of properties that the broker or its client library interprets. */
    private static final Pattern INTERPRETED = Pattern.compile("JMS[^_]|JMS_Reprise_|JMS_AMQ|_+AMQ");

    private NonStandardProperties() {}

    /** Returns whether this is such a property. */
    public static boolean includes(@Nullable String name, @Nullable Object value) {
        if (!(value instanceof byte[] || value instanceof Character) || name == null || name.isEmpty()) {
            return false;
        }
        return name.equals(KeyProperties.ARTEMIS_DUPLICATE_ID)
                ? value instanceof byte[]
                : !INTERPRETED.matcher(name).lookingAt();
    }

    /** Returns false for a value that is left to the client library, which also reports a read-only message. */
    static boolean set(JmsMessage message, String name, @Nullable Object value) throws JMSException {
        if (value instanceof byte[] bytes
                && includes(name, value)
                && !message.isReadOnly()
                && !message.isReadOnlyProperties()) {
            message.getFacade().setProperty(name, bytes.clone());
            return true;
        }
        return false;
    }

    /** Reads any property as a string. The client library cannot convert a Character. */
    static String getString(JmsMessage message, String name) throws JMSException {
        Object value = message.getObjectProperty(name);
        return JmsMessagePropertySupport.convertPropertyTo(
                name, value instanceof Character ? value.toString() : value, String.class);
    }

    /** Returns a stored message's ordinary and non-standard properties. */
    static Map<String, Object> withOrdinary(Message stored) {
        if (stored.envelope() == null) {
            return stored.properties();
        }
        Map<String, Object> all = new LinkedHashMap<>(stored.properties());
        CoreEnvelope.of(stored).properties().forEach((name, value) -> {
            if (includes(name, value)) {
                all.putIfAbsent(name, value);
            }
        });
        return all;
    }

    /** Gives a message its properties, with the non-standard ones in the envelope. A duplicate id is compared as text. */
    static void store(Map<String, Object> properties, NestedTemporaries temporaries, MessageBuilder builder) {
        boolean standard = properties.isEmpty()
                || properties.entrySet().stream().noneMatch(each -> includes(each.getKey(), each.getValue()));
        if (standard && temporaries.isEmpty()) {
            builder.properties(properties);
            return;
        }
        Map<String, Object> ordinary = new LinkedHashMap<>();
        Map<String, @Nullable Object> enveloped = new LinkedHashMap<>(temporaries.entries());
        properties.forEach((name, value) -> {
            if (includes(name, value)) {
                enveloped.put(name, value);
            } else {
                ordinary.put(name, value);
            }
        });
        if (enveloped.get(KeyProperties.ARTEMIS_DUPLICATE_ID) instanceof byte[] id) {
            ordinary.put(KeyProperties.ARTEMIS_DUPLICATE_ID, Base64.getEncoder().encodeToString(id));
        }
        builder.properties(ordinary).envelope(new CoreEnvelope(0, enveloped).store());
    }
}
