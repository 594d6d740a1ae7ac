package io.reprise.broker.engine.cluster.codec;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.Utf8Text;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.spi.memory.RecentResults;
import io.reprise.broker.model.topic.TopicFilter;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/** The codecs that cannot be derived from a declaration: JDK values, and the model's values that are not plain records. */
final class BasicCodecs {
    private static final ValueCodec<String> TEXT = new ValueCodec<>(BasicCodecs::writeUtf16, BasicCodecs::readUtf16);
    private static final ValueCodec<Long> LONG = new ValueCodec<>(WireWriter::writeSigned, WireReader::readSigned);
    private static final RecentResults<MessageBytes, Message> LIVE_MESSAGES =
            new RecentResults<>(MessageBytes::checksum, MessageBytes::decode);

    /** Has the format of any message, but decodes equal bytes to one object. A node's live subscribers can then share its encodings. */
    static final ValueCodec<Object> LIVE_MESSAGE = new ValueCodec<>(
            (out, message) -> writeMessage(out, (Message) message), in -> LIVE_MESSAGES.get(MessageBytes.read(in)));

    private static final Map<String, AttributeList> ATTRIBUTES = Stream.of(
                    Stream.of(VpnAttributes.ALL, ReplayLogAttributes.ALL),
                    Arrays.stream(EndpointKind.values())
                            .map(kind ->
                                    EndpointSettings.defaults(kind).values().declaration()),
                    Arrays.stream(ObjectKind.values()).map(ObjectKind::attributes))
            .flatMap(lists -> lists)
            .collect(Collectors.toMap(AttributeList::ofWhat, list -> list));

    /** The key of {@link AttributeValues#unset} among the attributes. */
    private static final String UNSET = "#unset";

    private final Map<Type, ValueCodec<?>> codecs = new HashMap<>();

    private BasicCodecs() {}

    static Map<Type, ValueCodec<?>> all() {
        BasicCodecs basic = new BasicCodecs();
        basic.addJdkValues();
        basic.addModelValues();
        return basic.codecs;
    }

    private void addJdkValues() {
        codecs.put(String.class, TEXT);
        codecs.put(Long.class, LONG);
        codecs.put(long.class, LONG);
        for (Class<Integer> type : List.of(int.class, Integer.class)) {
            add(type, (out, value) -> out.writeVarInt(value), WireReader::readVarInt);
        }
        for (Class<Boolean> type : List.of(boolean.class, Boolean.class)) {
            add(type, (out, value) -> out.writeByte(value ? 1 : 0), in -> in.readByte() != 0);
        }
        add(byte[].class, WireWriter::writeBytes, WireReader::readBytes);
        add(
                Instant.class,
                (out, time) -> out.writeSigned(time.getEpochSecond()).writeVarInt(time.getNano()),
                in -> Instant.ofEpochSecond(in.readSigned(), in.readVarInt()));
        add(
                Duration.class,
                (out, time) -> out.writeSigned(time.getSeconds()).writeVarInt(time.getNano()),
                in -> Duration.ofSeconds(in.readSigned(), in.readVarInt()));
        add(
                OptionalLong.class,
                (out, value) -> LONG.writeNullable(out, value.isPresent() ? value.getAsLong() : null),
                in -> in.readByte() == 0 ? OptionalLong.empty() : OptionalLong.of(in.readSigned()));
        add(Object.class, BasicCodecs::writeJson, BasicCodecs::readJson);
    }

    private void addModelValues() {
        add(Message.class, BasicCodecs::writeMessage, BasicCodecs::readMessage);
        codecs.put(
                AttributeValues.class, ValueCodec.byLevel(BasicCodecs::writeAttributes, BasicCodecs::readAttributes));
        add(Xid.class, BasicCodecs::writeXid, BasicCodecs::readXid);
        add(BranchId.class, BasicCodecs::writeXid, BasicCodecs::readXid);
        add(
                TopicFilter.class,
                (out, filter) -> out.writeByte(filter.isException() ? 1 : 0).writeString(filter.text()),
                in -> in.readByte() == 0
                        ? TopicFilter.ofDirectSubscriber(in.readString())
                        : TopicFilter.of(in.readString()));
        codecs.put(
                BrokerException.class,
                ValueCodec.<BrokerException>byLevel(
                        (out, error, level) -> {
                            writeUtf16(
                                    ValueCodec.of(ErrorCode.class).at(level).write(out, error.code()),
                                    String.valueOf(error.getMessage()));
                            out.writeByte(error.keepsRoom() ? 1 : 0);
                        },
                        in -> new BrokerException(
                                ValueCodec.of(ErrorCode.class).read(in), readUtf16(in), in.readByte() == 1)));
    }

    private <T> void add(Class<T> type, BiConsumer<WireWriter, T> writer, Function<WireReader, T> reader) {
        codecs.put(type, new ValueCodec<>(writer, reader));
    }

    /** Writes UTF-16 units, because invalid names and the errors that quote them may contain unpaired surrogates. */
    private static void writeUtf16(WireWriter out, String text) {
        out.writeVarInt(text.length());
        for (int i = 0; i < text.length(); i++) {
            out.writeVarInt(text.charAt(i));
        }
    }

    private static String readUtf16(WireReader in) {
        char[] text = new char[in.readCount()];
        for (int i = 0; i < text.length; i++) {
            text[i] = (char) in.readVarInt();
        }
        return new String(text);
    }

    /** A member declared as {@code Object} holds a JSON scalar. */
    private static void writeJson(WireWriter out, Object value) {
        requireUtf8(value);
        TypedValues.writeList(out, List.of(value));
    }

    /** Only a message may have unpaired surrogates. */
    private static void requireUtf8(Object value) {
        if (value instanceof String text) {
            Utf8Text.encode(text);
        }
    }

    private static Object readJson(WireReader in) {
        List<@Nullable Object> values = TypedValues.readList(in);
        Object value = values.size() == 1 ? values.get(0) : null;
        if (value == null) {
            throw new MalformedWireException("Expected one scalar value");
        }
        return value;
    }

    /** The stored format omits the publisher's username, which the owner needs to detect duplicates. */
    private static void writeMessage(WireWriter out, Message message) {
        PublisherStamp publisher = message.publisher();
        TEXT.writeNullable(
                out.writeBytes(MessageCodec.encode(message)), publisher == null ? null : publisher.username());
    }

    private static Message readMessage(WireReader in) {
        return MessageBytes.read(in).decode();
    }

    private record MessageBytes(ByteBuffer bytes, @Nullable String username) {
        static MessageBytes read(WireReader in) {
            return new MessageBytes(ByteBuffer.wrap(in.readBytes()), TEXT.readNullable(in));
        }

        int checksum() {
            CRC32C crc = new CRC32C();
            crc.update(bytes.array());
            return (int) crc.getValue();
        }

        Message decode() {
            Message message = MessageCodec.decode(bytes.array());
            return username == null ? message : message.of(username);
        }
    }

    /** Omits defaults, so that a node of an older version accepts settings that leave newer attributes unchanged. */
    private static void writeAttributes(WireWriter out, AttributeValues values, FormatLevel level) {
        values.requireWritable(level);
        Map<String, Object> changed = values.toStoredMap();
        values.declaration().defaults().toStoredMap().forEach(changed::remove);
        changed.values().forEach(BasicCodecs::requireUtf8);
        if (!values.unset().isEmpty()) {
            changed.put(UNSET, String.join(",", values.unset()));
        }
        TypedValues.writeMap(out.writeString(values.declaration().ofWhat()), changed);
    }

    private static AttributeValues readAttributes(WireReader in) {
        AttributeList list = DerivedCodecs.named(AttributeList.class, ATTRIBUTES, in.readString());
        Map<String, Object> changed = new HashMap<>(TypedValues.readMap(in));
        Set<String> unset = changed.remove(UNSET) instanceof String names ? Set.of(names.split(",")) : Set.of();
        return list.defaults().with(changed).withUnset(unset);
    }

    private static void writeXid(WireWriter out, Xid xid) {
        out.writeInt(xid.getFormatId()).writeBytes(xid.getGlobalTransactionId()).writeBytes(xid.getBranchQualifier());
    }

    private static BranchId readXid(WireReader in) {
        return new BranchId(in.readInt(), in.readBytes(), in.readBytes());
    }
}
