package io.reprise.broker.ra.core.message;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.MessageText;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.ra.jms.message.InboundMessages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.api.core.ActiveMQBuffer;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.buffers.impl.ChannelBufferWrapper;
import org.apache.activemq.artemis.core.message.impl.CoreMessage;
import org.apache.activemq.artemis.reader.BytesMessageUtil;
import org.apache.activemq.artemis.reader.StreamMessageUtil;
import org.apache.activemq.artemis.utils.DataConstants;
import org.apache.activemq.artemis.utils.collections.TypedProperties;
import org.jspecify.annotations.Nullable;

/** Converts message bodies between Artemis's encoding and the stored one. Java objects are never deserialized. */
final class CoreBodies {
    private CoreBodies() {}

    static byte type(BodyKind kind) {
        return switch (kind) {
            case NONE -> CoreMessage.DEFAULT_TYPE;
            case TEXT -> CoreMessage.TEXT_TYPE;
            case BYTES -> CoreMessage.BYTES_TYPE;
            case MAP -> CoreMessage.MAP_TYPE;
            case STREAM -> CoreMessage.STREAM_TYPE;
            case OBJECT -> CoreMessage.OBJECT_TYPE;
        };
    }

    /** Sets the body of a message to store. */
    static void decode(byte type, byte[] encoded, MessageBuilder builder) {
        ActiveMQBuffer in = new ChannelBufferWrapper(Unpooled.wrappedBuffer(encoded));
        switch (type) {
            case CoreMessage.DEFAULT_TYPE -> builder.body(in.readable() ? BodyKind.BYTES : BodyKind.NONE, encoded);
            case CoreMessage.BYTES_TYPE -> builder.bytes(encoded);
            case CoreMessage.TEXT_TYPE -> {
                SimpleString text = in.readable() ? in.readNullableSimpleString() : null;
                builder.text(text == null ? "" : text.toString())
                        .contentType(text == null ? InboundMessages.NULL_TEXT_CONTENT_TYPE : null);
            }
            case CoreMessage.OBJECT_TYPE -> builder.body(BodyKind.OBJECT, in.readable() ? readSized(in) : encoded);
            case CoreMessage.MAP_TYPE -> builder.body(BodyKind.MAP, in.readable() ? decodeMap(in.byteBuf()) : encoded);
            case CoreMessage.STREAM_TYPE -> builder.body(BodyKind.STREAM, in.readable() ? decodeStream(in) : encoded);
            default ->
                throw BrokerException.refused(
                        ErrorCode.NOT_SUPPORTED, "message type", type, "the types of Jakarta Messaging");
        }
    }

    private static byte[] decodeMap(ByteBuf in) {
        Lengths.skipProperties(in.duplicate());
        TypedProperties map = new TypedProperties();
        map.decode(in);
        Map<String, @Nullable Object> entries = new LinkedHashMap<>();
        map.forEach((name, value) ->
                entries.put(name.toString(), value instanceof SimpleString text ? text.toString() : value));
        WireWriter out = new WireWriter(in.capacity() / 2);
        TypedValues.writeMap(out, entries);
        return out.toByteArray();
    }

    private static byte[] decodeStream(ActiveMQBuffer in) {
        List<@Nullable Object> items = new ArrayList<>();
        while (in.readable()) {
            if (in.getByte(in.readerIndex()) == DataConstants.BYTES) {
                Lengths.skipSized(in.byteBuf().duplicate().skipBytes(1));
            }
            items.add(StreamMessageUtil.streamReadObject(in));
        }
        WireWriter out = new WireWriter(in.capacity());
        TypedValues.writeList(out, items);
        return out.toByteArray();
    }

    private static byte[] readSized(ActiveMQBuffer in) {
        Lengths.skipSized(in.byteBuf().duplicate());
        byte[] bytes = new byte[in.readInt()];
        in.readBytes(bytes);
        return bytes;
    }

    static byte[] encode(Message message, byte[] body) {
        if (message.bodyKind() == BodyKind.BYTES) {
            return body;
        }
        ActiveMQBuffer out = new ChannelBufferWrapper(Unpooled.buffer(body.length + 16));
        switch (message.bodyKind()) {
            case TEXT ->
                out.writeNullableSimpleString(
                        InboundMessages.hasText(message) ? SimpleString.of(MessageText.decode(body)) : null);
            case MAP -> {
                TypedProperties map = new TypedProperties();
                if (body.length > 0) {
                    TypedValues.readMap(new WireReader(body))
                            .forEach((name, value) ->
                                    TypedProperties.setObjectProperty(SimpleString.of(name), value, map));
                }
                map.encode(out.byteBuf());
            }
            case STREAM -> {
                if (body.length > 0) {
                    TypedValues.readList(new WireReader(body)).forEach(item -> writeItem(out, item));
                }
            }
            default -> {
                if (body.length > 0) {
                    out.byteBuf().writeInt(body.length).writeBytes(body);
                }
            }
        }
        return ByteBufUtil.getBytes(out.byteBuf());
    }

    private static void writeItem(ActiveMQBuffer out, @Nullable Object item) {
        if (item == null || item instanceof String) {
            out.writeByte(DataConstants.STRING);
            out.writeNullableString((String) item);
        } else if (item instanceof byte[] bytes) {
            out.byteBuf().writeByte(DataConstants.BYTES).writeInt(bytes.length).writeBytes(bytes);
        } else {
            out.writeByte(primitiveType(item));
            BytesMessageUtil.bytesWriteObject(out, item);
        }
    }

    private static byte primitiveType(Object item) {
        return switch (item.getClass().getSimpleName()) {
            case "Boolean" -> DataConstants.BOOLEAN;
            case "Byte" -> DataConstants.BYTE;
            case "Short" -> DataConstants.SHORT;
            case "Character" -> DataConstants.CHAR;
            case "Integer" -> DataConstants.INT;
            case "Long" -> DataConstants.LONG;
            case "Float" -> DataConstants.FLOAT;
            default -> DataConstants.DOUBLE;
        };
    }
}
