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
import org.jspecify.annotations.Nullable;

/**
 * Properties of type {@code byte[]}, which Artemis allows. They are stored in the {@link CoreEnvelope}, like those of remote Artemis
 * clients, so selectors and other protocols do not see them.
 */
public final class BinaryProperties {
    /** The names of headers, and of properties that the broker or its client library interprets. */
    private static final Pattern INTERPRETED = Pattern.compile("JMS[^_]|JMS_Reprise_|JMS_AMQ|_+AMQ");

    private BinaryProperties() {}

    /** Returns whether a property of this name may be binary. */
    public static boolean allows(@Nullable String name) {
        return name != null
                && !name.isEmpty()
                && (name.equals(KeyProperties.ARTEMIS_DUPLICATE_ID)
                        || !INTERPRETED.matcher(name).lookingAt());
    }

    /** Returns false for a value that is left to the client library, which also reports a read-only message. */
    static boolean set(JmsMessage message, String name, @Nullable Object value) throws JMSException {
        if (value instanceof byte[] bytes && allows(name) && !message.isReadOnly() && !message.isReadOnlyProperties()) {
            message.getFacade().setProperty(name, bytes.clone());
            return true;
        }
        return false;
    }

    /** Returns a stored message's ordinary and binary properties. */
    static Map<String, Object> withOrdinary(Message stored) {
        if (stored.envelope() == null) {
            return stored.properties();
        }
        Map<String, Object> all = new LinkedHashMap<>(stored.properties());
        CoreEnvelope.of(stored).properties().forEach((name, value) -> {
            if (value instanceof byte[] && allows(name)) {
                all.putIfAbsent(name, value);
            }
        });
        return all;
    }

    /** Gives a message its properties, with the binary ones in the envelope. A duplicate id is compared as text. */
    static void store(Map<String, Object> properties, MessageBuilder builder) {
        if (properties.isEmpty() || properties.values().stream().noneMatch(byte[].class::isInstance)) {
            builder.properties(properties);
            return;
        }
        Map<String, Object> ordinary = new LinkedHashMap<>();
        Map<String, @Nullable Object> binary = new LinkedHashMap<>();
        properties.forEach((name, value) -> {
            if (value instanceof byte[]) {
                binary.put(name, value);
            } else {
                ordinary.put(name, value);
            }
        });
        if (binary.get(KeyProperties.ARTEMIS_DUPLICATE_ID) instanceof byte[] id) {
            ordinary.put(KeyProperties.ARTEMIS_DUPLICATE_ID, Base64.getEncoder().encodeToString(id));
        }
        builder.properties(ordinary).envelope(new CoreEnvelope(0, binary).store());
    }
}
