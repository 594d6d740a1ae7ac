package io.reprise.broker.ra.core.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.jms.message.CoreEnvelope;
import io.reprise.broker.ra.jms.message.CorrelationId;
import io.reprise.broker.ra.jms.message.OutboundMessages;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.activemq.artemis.api.core.ICoreMessage;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.jspecify.annotations.Nullable;

/** Turns a core message into a message to store. */
public final class CoreDecoder {
    private final CoreNames names;
    private final MessageBuilder builder;
    private final Map<String, Object> properties = new LinkedHashMap<>();
    private final Map<String, @Nullable Object> coreOnly = new LinkedHashMap<>();

    private CoreDecoder(TopicName target, CoreNames names) {
        this.names = names;
        builder = Message.to(target);
    }

    /** Throws {@code PARSE_ERROR} for a malformed body, or the code for an invalid property. The body is not compressed. */
    public static Message decode(ICoreMessage headers, byte[] body, TopicName target, CoreNames names, long nowMillis) {
        CoreDecoder decoder = new CoreDecoder(target, names);
        try {
            CoreBodies.decode(headers.getType(), body, decoder.builder);
            if (headers.getType() == ICoreMessage.OBJECT_TYPE) {
                decoder.coreOnly.putAll(NestedDestinations.sentBy(names, body).entries());
            }
            return decoder.decodeHeaders(headers, nowMillis);
        } catch (BrokerException e) {
            throw e;
        } catch (RuntimeException e) {
            // The codec reports malformed input with several unrelated exceptions.
            throw new BrokerException(ErrorCode.PARSE_ERROR, "Malformed core message: " + e.getMessage(), e);
        }
    }

    /** Like {@link #decode}, without the body. */
    public static Message decodeHeaders(ICoreMessage headers, TopicName target, CoreNames names, long nowMillis) {
        return new CoreDecoder(target, names).decodeHeaders(headers, nowMillis);
    }

    private Message decodeHeaders(ICoreMessage core, long nowMillis) {
        for (SimpleString name : core.getPropertyNames()) {
            Object value = core.getObjectProperty(name);
            decodeProperty(name.toString(), value instanceof SimpleString text ? text.toString() : value);
        }
        String messageId = messageId(core);
        OutboundMessages.applyProperties(
                builder.deliveryMode(core.isDurable() ? DeliveryMode.PERSISTENT : DeliveryMode.NON_PERSISTENT),
                properties);
        long expirationMillis = Math.max(0, core.getExpiration());
        return builder.priority(core.getPriority())
                .ttlMillis(expirationMillis == 0 ? 0 : Math.max(1, expirationMillis - nowMillis))
                .messageId(messageId)
                .senderTimestampMillis(Math.max(0, core.getTimestamp()))
                .envelope(new CoreEnvelope(expirationMillis, coreOnly).store())
                .build();
    }

    /** A message that returns from Artemis under an alias gets its own id back. */
    private @Nullable String messageId(ICoreMessage core) {
        if (properties.get(CoreProperties.NATIVE_ID) instanceof String id
                && names.messageIds().uuidOf(id).equals(core.getUserID())) {
            properties.remove(CoreProperties.NATIVE_ID);
            return id;
        }
        return core.getUserID() == null ? null : MessageIdAliases.text(core.getUserID());
    }

    private void decodeProperty(String name, @Nullable Object value) {
        if (name.equals(CoreProperties.CORRELATION_ID) && value != null) {
            builder.correlationId(
                    value instanceof byte[] bytes
                            ? CorrelationId.ofBytes(bytes)
                            : names.messageIds().original(value.toString()));
        } else if (name.equals(CoreProperties.TYPE) && value instanceof String type) {
            builder.type(type);
        } else if (name.equals(CoreProperties.CONNECTION_ID) && value instanceof String id) {
            builder.origin(CoreProperties.origin(id));
        } else if (name.equals(CoreProperties.REPLY_TO) && value instanceof String address) {
            builder.replyTo(names.replyTo(address));
            coreOnly.put(name, address);
        } else if (value == null || value instanceof byte[] || value instanceof Character) {
            coreOnly.put(name, value);
            if (name.equals(CoreProperties.DUPLICATE_ID) && value instanceof byte[] id) {
                properties.put(name, Base64.getEncoder().encodeToString(id));
            }
        } else if (!CoreProperties.OF_TRANSFER.contains(name)) {
            properties.put(CoreProperties.standardName(name), value);
        }
    }
}
