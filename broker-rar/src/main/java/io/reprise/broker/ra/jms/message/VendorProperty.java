package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.PublisherStamp;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The message properties through which a Jakarta Messaging client uses Reprise-specific features. */
public enum VendorProperty {
    /** Set to {@code DIRECT} to send a direct message. On a received message, the mode of its delivery. */
    DELIVERY_MODE("JMS_Reprise_DeliveryMode", String.class, true, message -> null),
    /** Whether the message is kept as its topic's last value (snapshot). */
    RETAINED("JMS_Reprise_Retained", Boolean.class, true, message -> message.retained() ? true : null),
    CLOSURE("JMS_Reprise_Closure", String.class, true, Message::closure),
    CONTENT_TYPE("JMS_Reprise_ContentType", String.class, true, VendorProperty::contentType),
    /** Omitted from the property names, so that copying all properties does not create a duplicate message. */
    PUBLISHER_ID(
            "JMS_Reprise_PublisherId", String.class, false, message -> stamp(message, PublisherStamp::publisherId)),
    PUBLISHER_SEQUENCE(
            "JMS_Reprise_PublisherSequence", Long.class, false, message -> stamp(message, PublisherStamp::sequence)),
    /** Present only on received messages. As with JMSXDeliveryCount, a value set by the sender is ignored. */
    REPLICATION_GROUP_MSG_ID("JMS_Reprise_ReplicationGroupMsgId", String.class, true, message -> null),
    /**
     * These two are present only on replayed messages. They are omitted from the property names, so that a replayed message equals its
     * original.
     */
    REPLAY("JMS_Reprise_Replay", Integer.class, false, message -> null),
    FIRST_PUBLISH_TIME("JMS_Reprise_FirstPublishTime", Long.class, false, message -> null),
    /** The four DEATH properties are present only on messages received from a dead message queue. */
    DEATH_REASON("JMS_Reprise_DeathReason", String.class, true, message -> null),
    DEATH_QUEUE("JMS_Reprise_DeathQueue", String.class, true, message -> null),
    DEATH_TIME("JMS_Reprise_DeathTime", Long.class, true, message -> null),
    DEATH_COUNT("JMS_Reprise_DeathCount", Integer.class, true, message -> null),
    /** This and the following properties are present only on messages delivered to a live subscriber (one without a queue). */
    MESSAGE_TYPE("JMS_Reprise_MessageType", String.class, true, message -> null),
    QOS("JMS_Reprise_QoS", String.class, true, message -> null),
    EPOCH("JMS_Reprise_Epoch", Long.class, true, message -> null),
    SEQ("JMS_Reprise_Seq", Long.class, true, message -> null),
    HEAD_EPOCH("JMS_Reprise_HeadEpoch", Long.class, true, message -> null),
    HEAD_SEQ("JMS_Reprise_HeadSeq", Long.class, true, message -> null),
    /** The number of direct messages that the consumer lost before this one. Absent if it lost none. */
    DISCARDED("JMS_Reprise_Discarded", Long.class, true, message -> null),
    /** {@code DATA_SYNC} if a reconnecting subscriber got all missed messages, otherwise {@code DATA_RESYNC}. Only on the next message. */
    RECOVERY("JMS_Reprise_Recovery", String.class, true, message -> null);

    /** The prefix of all vendor properties. An unknown property with this prefix is rejected. */
    private static final String PREFIX = "JMS_Reprise_";

    private final String propertyName;
    private final Class<?> type;
    private final boolean listed;
    private final Function<Message, @Nullable Object> reader;

    VendorProperty(String propertyName, Class<?> type, boolean listed, Function<Message, @Nullable Object> reader) {
        this.propertyName = propertyName;
        this.type = type;
        this.listed = listed;
        this.reader = reader;
    }

    public String propertyName() {
        return propertyName;
    }

    /** Returns whether a received message includes this property in its property names. */
    boolean isListed() {
        return listed;
    }

    @Nullable
    Object valueIn(Message message) {
        return reader.apply(message);
    }

    static @Nullable VendorProperty find(String name) {
        if (!name.startsWith(PREFIX)) {
            return null;
        }
        for (VendorProperty property : values()) {
            if (property.propertyName.equals(name)) {
                return property;
            }
        }
        return null;
    }

    /** Returns whether the name has the vendor prefix and is not a message key, which is stored as an ordinary property. */
    static boolean isReserved(String name) {
        return name.startsWith(PREFIX) && !KeyProperties.VENDOR_NAMES.contains(name);
    }

    /** Rejects an unknown name that has the vendor prefix, and an invalid value of a known property. */
    static void check(String name, Object value) {
        if (!isReserved(name)) {
            return;
        }
        VendorProperty property = find(name);
        if (property == null) {
            throw BrokerException.refused(
                    ErrorCode.NOT_SUPPORTED, "property " + name, value, "a supported property name");
        }
        property.checkValue(value);
    }

    private void checkValue(Object value) {
        if (!isReadableAsType(value)) {
            throw invalidValue(value, "a " + type.getSimpleName());
        }
        if (this == DELIVERY_MODE) {
            checkMode((String) value);
        } else if (this == PUBLISHER_ID && (((String) value).isEmpty() || ((String) value).length() > 100)) {
            throw invalidValue(((String) value).length() + " characters", "1–100 characters");
        } else if (this == PUBLISHER_SEQUENCE && Long.parseLong(value.toString()) < 0) {
            throw invalidValue(value, "0 or more");
        }
    }

    private void checkMode(String value) {
        for (DeliveryMode mode : DeliveryMode.values()) {
            if (mode.name().equals(value)) {
                return;
            }
        }
        throw invalidValue(value, "DIRECT, NON_PERSISTENT, PERSISTENT");
    }

    private BrokerException invalidValue(Object actual, String allowed) {
        return BrokerException.refused(ErrorCode.INVALID_PARAMETER, "property " + propertyName, actual, allowed);
    }

    /** Accepts a value's text too, because applications copy the properties of a received message as strings. */
    private boolean isReadableAsType(Object value) {
        if (type == String.class) {
            return value instanceof String;
        }
        String text = value.toString();
        return type == Boolean.class
                ? text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")
                : isWholeNumber(text);
    }

    private static boolean isWholeNumber(String text) {
        try {
            Long.parseLong(text);
            return true;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private static @Nullable Object contentType(Message message) {
        return TextBody.NULL_CONTENT_TYPE.equals(message.contentType()) ? null : message.contentType();
    }

    private static @Nullable Object stamp(Message message, Function<PublisherStamp, Object> getter) {
        PublisherStamp stamp = message.publisher();
        return stamp == null ? null : getter.apply(stamp);
    }
}
