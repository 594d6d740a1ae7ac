package io.reprise.broker.model.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.topic.TopicName;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the self-contained, versioned form in which a {@link Message} is stored in the database. Encoding
 * runs on the publisher's thread, and decoding on the consumer's.
 */
public final class MessageCodec {
    private static final int VERSION = 1;
    private static final int DMQ_ELIGIBLE = 1;
    private static final int RETAINED = 1 << 1;
    private static final int HAS_MESSAGE_ID = 1 << 2;
    private static final int HAS_CORRELATION_ID = 1 << 3;
    private static final int HAS_REPLY_TO = 1 << 4;
    private static final int HAS_TYPE = 1 << 5;
    private static final int HAS_CONTENT_TYPE = 1 << 6;
    private static final int HAS_CLOSURE = 1 << 7;
    private static final int HAS_PUBLISHER = 1 << 8;
    private static final int HAS_DELIVERY_TIME = 1 << 9;
    private static final int HAS_QOS = 1 << 10;
    private static final int HAS_ORIGIN = 1 << 11;
    private static final int HAS_ENVELOPE = 1 << 12;
    private static final int HAS_LARGE_BODY = 1 << 13;
    private static final int KNOWN_FLAGS = (1 << 14) - 1;

    private MessageCodec() {}

    public static byte[] encode(Message message) {
        WireWriter out = new WireWriter(160);
        out.writeByte(VERSION);
        out.writeVarInt(flags(message));
        out.writeString(message.topic().text());
        out.writeByte(message.deliveryMode().ordinal());
        out.writeByte(message.priority());
        out.writeVarLong(message.ttlMillis());
        out.writeVarLong(message.senderTimestampMillis());
        writeOptional(out, message.messageId());
        writeOptional(out, message.correlationId());
        writeOptional(out, message.replyTo() == null ? null : message.replyTo().text());
        writeOptional(out, message.type());
        writeOptional(out, message.contentType());
        writeOptional(out, message.closure());
        PublisherStamp publisher = message.publisher();
        if (publisher != null) {
            out.writeString(publisher.publisherId()).writeVarLong(publisher.sequence());
        }
        if (message.deliveryTimeMillis() != 0) {
            out.writeVarLong(message.deliveryTimeMillis());
        }
        writeProtocolFields(out, message);
        TypedValues.writeMap(out, message.properties());
        out.writeByte(message.bodyKind().code());
        LargeBody largeBody = message.largeBody();
        if (largeBody != null) {
            largeBody.encode(out);
            return out.toByteArray();
        }
        return out.writeVarInt(message.body().length).toByteArray(message.body());
    }

    /** Throws {@link MalformedWireException} if the bytes are corrupt or have an unknown version. */
    public static Message decode(byte[] encoded) {
        return decode(new WireReader(encoded), true);
    }

    /** Decodes the headers and properties of the message in a range of bytes, which is all that a selector needs. */
    public static Message decodeWithoutBody(byte[] bytes, int offset, int length) {
        return decode(new WireReader(bytes, offset, length), false);
    }

    private static Message decode(WireReader in, boolean withBody) {
        int version = in.readByte();
        if (version != VERSION) {
            throw new MalformedWireException("message format " + version + ", known: " + VERSION);
        }
        try {
            Message message = read(in, withBody);
            if (withBody) {
                in.requireEnd();
            }
            return message;
        } catch (IllegalArgumentException | BrokerException e) {
            // A valid message cannot contain this value, for example a topic with NUL or an empty publisher id.
            throw new MalformedWireException("message with a damaged field: " + e.getMessage(), e);
        }
    }

    private static Message read(WireReader in, boolean withBody) {
        int flags = in.readVarInt();
        if ((flags & ~KNOWN_FLAGS) != 0) {
            throw new MalformedWireException(
                    "message flags " + Integer.toHexString(flags) + ": written by a newer broker");
        }
        MessageBuilder builder = Message.to(TopicName.of(in.readString()))
                .dmqEligible((flags & DMQ_ELIGIBLE) != 0)
                .retained((flags & RETAINED) != 0)
                .deliveryMode(deliveryMode(in.readByte()))
                .priority(checkPriority(in.readByte()))
                .ttlMillis(in.readVarLong())
                .senderTimestampMillis(in.readVarLong())
                .messageId(readOptional(in, flags, HAS_MESSAGE_ID))
                .correlationId(readOptional(in, flags, HAS_CORRELATION_ID));
        String replyTo = readOptional(in, flags, HAS_REPLY_TO);
        builder.replyTo(replyTo == null ? null : TopicName.of(replyTo))
                .type(readOptional(in, flags, HAS_TYPE))
                .contentType(readOptional(in, flags, HAS_CONTENT_TYPE))
                .closure(readOptional(in, flags, HAS_CLOSURE));
        if ((flags & HAS_PUBLISHER) != 0) {
            builder.publisher(new PublisherStamp(in.readString(), in.readVarLong()));
        }
        if ((flags & HAS_DELIVERY_TIME) != 0) {
            builder.deliveryTimeMillis(in.readVarLong());
        }
        readProtocolFields(in, flags, builder);
        builder.properties(requireNoNullValues(TypedValues.readMap(in)));
        if (!withBody) {
            return builder.build();
        }
        BodyKind kind = BodyKind.ofCode(in.readByte());
        return (flags & HAS_LARGE_BODY) == 0
                ? builder.body(kind, in.readBytes()).build()
                : builder.body(kind, new byte[0]).build().withBody(LargeBody.decode(in));
    }

    private static void writeProtocolFields(WireWriter out, Message message) {
        if (message.qos() != Message.MAX_QOS) {
            out.writeByte(message.qos());
        }
        writeOptional(out, message.origin());
        Envelope envelope = message.envelope();
        if (envelope != null) {
            out.writeByte(envelope.protocol().ordinal()).writeBytes(envelope.bytes());
        }
    }

    private static void readProtocolFields(WireReader in, int flags, MessageBuilder builder) {
        if ((flags & HAS_QOS) != 0) {
            builder.qos(in.readByte());
        }
        builder.origin(readOptional(in, flags, HAS_ORIGIN));
        if ((flags & HAS_ENVELOPE) != 0) {
            builder.envelope(new Envelope(Envelope.Protocol.ofOrdinal(in.readByte()), in.readBytes()));
        }
    }

    private static int flags(Message message) {
        return (message.dmqEligible() ? DMQ_ELIGIBLE : 0)
                | (message.retained() ? RETAINED : 0)
                | (message.messageId() != null ? HAS_MESSAGE_ID : 0)
                | (message.correlationId() != null ? HAS_CORRELATION_ID : 0)
                | (message.replyTo() != null ? HAS_REPLY_TO : 0)
                | (message.type() != null ? HAS_TYPE : 0)
                | (message.contentType() != null ? HAS_CONTENT_TYPE : 0)
                | (message.closure() != null ? HAS_CLOSURE : 0)
                | (message.publisher() != null ? HAS_PUBLISHER : 0)
                | (message.deliveryTimeMillis() != 0 ? HAS_DELIVERY_TIME : 0)
                | (message.qos() != Message.MAX_QOS ? HAS_QOS : 0)
                | (message.origin() != null ? HAS_ORIGIN : 0)
                | (message.envelope() != null ? HAS_ENVELOPE : 0)
                | (message.largeBody() != null ? HAS_LARGE_BODY : 0);
    }

    private static void writeOptional(WireWriter out, @Nullable String value) {
        if (value != null) {
            out.writeText(value);
        }
    }

    private static @Nullable String readOptional(WireReader in, int flags, int flag) {
        return (flags & flag) == 0 ? null : in.readText();
    }

    private static DeliveryMode deliveryMode(int ordinal) {
        DeliveryMode[] modes = DeliveryMode.values();
        if (ordinal >= modes.length) {
            throw new MalformedWireException("delivery mode " + ordinal + ", allowed 0-" + (modes.length - 1));
        }
        return modes[ordinal];
    }

    /** Checks the range here, because the builder would silently clamp a corrupt value. */
    private static int checkPriority(int stored) {
        if (stored > Message.MAX_PRIORITY) {
            throw new MalformedWireException("priority " + stored + ", allowed 0-" + Message.MAX_PRIORITY);
        }
        return stored;
    }

    @SuppressWarnings({"NullAway", "unchecked"}) // null user properties are rejected when they are set
    private static Map<String, Object> requireNoNullValues(Map<String, @Nullable Object> values) {
        if (values.containsValue(null)) {
            throw new MalformedWireException("a user property is null");
        }
        return (Map<String, Object>) (Map<String, ?>) values;
    }
}
