package io.reprise.broker.model.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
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

    /** The content type of a text message whose text is null. Applications do not see it. */
    public static final String NULL_TEXT_CONTENT_TYPE = "application/vnd.reprise.no-text";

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
    public boolean isListed() {
        return listed;
    }

    public @Nullable Object valueIn(Message message) {
        return reader.apply(message);
    }

    public static @Nullable VendorProperty find(String name) {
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
    public static boolean isReserved(String name) {
        return name.startsWith(PREFIX) && !KeyProperties.VENDOR_NAMES.contains(name);
    }

    /** Rejects an unknown name that has the vendor prefix, and an invalid value of a known property. */
    public static void check(String name, Object value) {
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

    /** Returns whether {@link #setFields} reads this property. The broker sets the others. */
    public boolean isSetBySender() {
        return switch (this) {
            case DELIVERY_MODE, RETAINED, CLOSURE, CONTENT_TYPE, PUBLISHER_ID, PUBLISHER_SEQUENCE -> true;
            default -> false;
        };
    }

    /**
     * Sets the fields that a sender's {@linkplain #check checked} properties stand for.
     *
     * @param explicit the properties that the sender has set, by name
     * @param all also those that a forwarded message was received with
     */
    public static void setFields(
            MessageBuilder builder,
            Function<String, @Nullable Object> explicit,
            Function<String, @Nullable Object> all) {
        if (DeliveryMode.DIRECT.name().equals(explicit.apply(DELIVERY_MODE.propertyName))) {
            builder.deliveryMode(DeliveryMode.DIRECT);
        }
        if (all.apply(CONTENT_TYPE.propertyName) instanceof String contentType) {
            builder.contentType(contentType);
        }
        builder.retained(Boolean.parseBoolean(String.valueOf(all.apply(RETAINED.propertyName))))
                .closure((String) all.apply(CLOSURE.propertyName))
                .publisher(publisher(
                        explicit.apply(PUBLISHER_ID.propertyName), explicit.apply(PUBLISHER_SEQUENCE.propertyName)));
    }

    private static @Nullable PublisherStamp publisher(@Nullable Object id, @Nullable Object sequence) {
        if (id == null && sequence == null) {
            return null;
        }
        if (id == null || sequence == null) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "properties " + PUBLISHER_ID.propertyName + " and " + PUBLISHER_SEQUENCE.propertyName,
                    id + " and " + sequence,
                    "both or none");
        }
        return new PublisherStamp((String) id, Long.parseLong(sequence.toString()));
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
        return NULL_TEXT_CONTENT_TYPE.equals(message.contentType()) ? null : message.contentType();
    }

    private static @Nullable Object stamp(Message message, Function<PublisherStamp, Object> getter) {
        PublisherStamp stamp = message.publisher();
        return stamp == null ? null : getter.apply(stamp);
    }
}
