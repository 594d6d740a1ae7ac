package io.reprise.broker.ra.amqp.message;

import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.VendorProperty;
import io.reprise.broker.ra.jms.message.ReceivedProperties;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.apache.qpid.protonj2.types.Symbol;

/** The message annotations that the broker sets. {@code JMS_Reprise_DeathReason} becomes {@code x-opt-reprise-death-reason}, and so on. */
final class BrokerAnnotations {
    private static final String PREFIX = "x-opt-reprise-";
    private static final Symbol TOPIC = Symbol.valueOf(PREFIX + "topic");
    private static final Map<VendorProperty, Symbol> ANNOTATION_KEYS = annotationKeys();

    private BrokerAnnotations() {}

    private static Map<VendorProperty, Symbol> annotationKeys() {
        Map<VendorProperty, Symbol> keys = new EnumMap<>(VendorProperty.class);
        for (VendorProperty property :
                EnumSet.complementOf(EnumSet.of(VendorProperty.DELIVERY_MODE, VendorProperty.CONTENT_TYPE))) {
            keys.put(
                    property,
                    Symbol.valueOf(
                            PREFIX + property.name().toLowerCase(Locale.ROOT).replace('_', '-')));
        }
        return keys;
    }

    /** Whether a publisher's annotation is dropped, so that it can neither forge nor duplicate one of the broker's. */
    static boolean isReserved(Object key) {
        return key.equals(JmsMapping.DESTINATION_TYPE)
                || key.equals(JmsMapping.REPLY_TO_TYPE)
                || key.toString().startsWith(PREFIX);
    }

    /** Returns a mutable map. */
    static Map<Symbol, Object> of(StoredMessage stored) {
        Message message = stored.message();
        Map<Symbol, Object> annotations = new LinkedHashMap<>();
        annotations.put(JmsMapping.DESTINATION_TYPE, Address.of(message.topic()).jmsType());
        if (message.replyTo() != null) {
            annotations.put(
                    JmsMapping.REPLY_TO_TYPE, Address.of(message.replyTo()).jmsType());
        }
        if (!message.topic().isQueueTopic()) {
            annotations.put(TOPIC, message.topic().text());
        }
        ReceivedProperties properties = new ReceivedProperties(stored);
        ANNOTATION_KEYS.forEach((property, key) -> {
            Object value = properties.value(property);
            if (value != null) {
                annotations.put(key, value);
            }
        });
        return annotations;
    }
}
