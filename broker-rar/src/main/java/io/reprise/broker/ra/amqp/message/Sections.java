package io.reprise.broker.ra.amqp.message;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.buffer.impl.ProtonByteArrayBuffer;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.codec.DecodeException;
import org.apache.qpid.protonj2.codec.Decoder;
import org.apache.qpid.protonj2.codec.DecoderState;
import org.apache.qpid.protonj2.codec.EncodingCodes;
import org.apache.qpid.protonj2.codec.TypeDecoder;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.UnsignedLong;
import org.apache.qpid.protonj2.types.messaging.AmqpSequence;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.ApplicationProperties;
import org.apache.qpid.protonj2.types.messaging.Data;
import org.apache.qpid.protonj2.types.messaging.DeliveryAnnotations;
import org.apache.qpid.protonj2.types.messaging.Footer;
import org.apache.qpid.protonj2.types.messaging.Header;
import org.apache.qpid.protonj2.types.messaging.MessageAnnotations;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.jspecify.annotations.Nullable;

/** The sections of an encoded message [AMQP 1.0 §3.2], and where their values lie in its bytes. One thread. */
final class Sections {
    private static final Decoder DECODER = CodecFactory.getDefaultDecoder();
    private static final List<Class<?>> ORDER = List.of(
            Header.class,
            DeliveryAnnotations.class,
            MessageAnnotations.class,
            Properties.class,
            ApplicationProperties.class,
            Data.class,
            AmqpSequence.class,
            AmqpValue.class,
            Footer.class);

    /** Decoded values take many times their encoded size, so everything but the body is limited. */
    private static final int MAX_DECODED_BYTES = 1 << 20;

    private static final int MAX_BODY_SECTIONS = 10_000;

    private final byte[] bytes;
    private final ProtonBuffer buffer;
    private final DecoderState state = DECODER.newDecoderState();
    private final List<Span> bodyValues = new ArrayList<>(1);
    private final Map<Object, Annotation> annotations = new LinkedHashMap<>();
    private Header header = new Header();
    private Properties properties = new Properties();
    private Map<String, Object> applicationProperties = Map.of();
    private @Nullable Span applicationMap;
    private @Nullable Class<?> bodyType;
    private int bareStart;
    private int bodyStart;

    /** A range of the message's bytes; the end is exclusive. */
    record Span(int start, int end) {
        int length() {
            return end - start;
        }
    }

    /** A message annotation's value, and the span of its key and value together. */
    record Annotation(@Nullable Object value, Span entry) {}

    /** Where an application property lies. */
    record Property(@Nullable Object name, Span key, Span value) {}

    /** Throws a runtime exception of the codec if the bytes are not a message. */
    Sections(byte[] bytes) {
        this.bytes = bytes;
        buffer = new ProtonByteArrayBuffer(bytes).setWriteOffset(bytes.length).convertToReadOnly();
        int previous = -1;
        while (buffer.isReadable()) {
            int start = buffer.getReadOffset();
            TypeDecoder<?> section = DECODER.readNextTypeDecoder(buffer, state);
            Class<?> type = section.getTypeClass();
            int rank = ORDER.indexOf(type);
            if (rank < previous || (rank == previous && type != Data.class && type != AmqpSequence.class)) {
                throw new DecodeException("unexpected " + type.getSimpleName() + " at byte " + start);
            }
            previous = rank;
            read(section, start);
            if (rank < ORDER.indexOf(Properties.class)) {
                bareStart = buffer.getReadOffset();
            }
        }
    }

    private void read(TypeDecoder<?> section, int start) {
        Class<?> type = section.getTypeClass();
        if (type == Data.class || type == AmqpSequence.class || type == AmqpValue.class) {
            readBody(type, start);
        } else if (type == MessageAnnotations.class) {
            readAnnotations();
        } else {
            Span encoded = requireDecodable(skipValue());
            buffer.setReadOffset(encoded.start());
            Object value = section.readValue(buffer, state);
            if (value instanceof Header read) {
                header = read;
            } else if (value instanceof Properties read) {
                properties = read;
            } else if (value instanceof ApplicationProperties read && read.getValue() != null) {
                applicationProperties = read.getValue();
                applicationMap = encoded;
            }
        }
    }

    private void readBody(Class<?> type, int start) {
        if (bodyType == null) {
            bodyType = type;
            bodyStart = start;
        }
        Span value = skipValue();
        if (bodyType != type || (type == Data.class && !isBinary(value) && !isNull(value))) {
            throw new DecodeException("invalid body section at byte " + start);
        }
        if (bodyValues.size() == MAX_BODY_SECTIONS) {
            throw new DecodeException("more than " + MAX_BODY_SECTIONS + " body sections");
        }
        bodyValues.add(value);
    }

    private void readAnnotations() {
        Span map = requireDecodable(skipValue());
        if (!isMap(map) && !isNull(map)) {
            throw new DecodeException("the message annotations are not a map");
        }
        List<Span> items = items(map);
        for (int i = 0; i < items.size(); i += 2) {
            Object key = decode(items.get(i));
            if (!(key instanceof Symbol || key instanceof UnsignedLong || key instanceof String)) {
                throw new DecodeException("an annotation's key is not a symbol");
            }
            annotations.put(
                    key,
                    new Annotation(
                            decode(items.get(i + 1)),
                            new Span(items.get(i).start(), items.get(i + 1).end())));
        }
        buffer.setReadOffset(map.end());
    }

    static Span requireDecodable(Span section) {
        if (section.length() > MAX_DECODED_BYTES) {
            throw new DecodeException("the section at byte " + section.start() + " exceeds 1 MiB");
        }
        return section;
    }

    private Span skipValue() {
        int start = buffer.getReadOffset();
        DECODER.readNextTypeDecoder(buffer, state).skipValue(buffer, state);
        return new Span(start, buffer.getReadOffset());
    }

    @Nullable
    Object decode(Span value) {
        return DECODER.readObject(buffer.setReadOffset(value.start()), state);
    }

    /** The number of elements of a list, or of keys and values of a map. */
    long itemCount(Span compound) {
        if (compound.length() == 1) {
            return 0;
        }
        return sizeWidth(compound) == 1
                ? buffer.getUnsignedByte(compound.start() + 2)
                : buffer.getUnsignedInt(compound.start() + 5);
    }

    List<Span> items(Span compound) {
        long count = itemCount(compound);
        List<Span> items = new ArrayList<>();
        buffer.setReadOffset(Math.min(compound.end(), compound.start() + 1 + 2 * sizeWidth(compound)));
        while (items.size() < count) {
            items.add(skipValue());
        }
        if (buffer.getReadOffset() != compound.end()) {
            throw new DecodeException("wrong size or count at byte " + compound.start());
        }
        return items;
    }

    /** The bytes of a string or binary, without its format code and size. */
    Span content(Span value) {
        return new Span(Math.min(value.end(), value.start() + 1 + sizeWidth(value)), value.end());
    }

    /** Format codes with bit 4 set have four-byte sizes [AMQP 1.0 §1.2]. */
    private int sizeWidth(Span value) {
        return (bytes[value.start()] & 0x10) == 0 ? 1 : 4;
    }

    boolean isNull(Span value) {
        return bytes[value.start()] == EncodingCodes.NULL;
    }

    boolean isBinary(Span value) {
        return is(value, EncodingCodes.VBIN8, EncodingCodes.VBIN32);
    }

    boolean isString(Span value) {
        return is(value, EncodingCodes.STR8, EncodingCodes.STR32);
    }

    boolean isMap(Span value) {
        return is(value, EncodingCodes.MAP8, EncodingCodes.MAP32);
    }

    boolean isList(Span value) {
        return bytes[value.start()] == EncodingCodes.LIST0 || is(value, EncodingCodes.LIST8, EncodingCodes.LIST32);
    }

    /** Whether a value is neither described nor a list, map or array. */
    boolean isScalar(Span value) {
        byte code = bytes[value.start()];
        return code != EncodingCodes.DESCRIBED_TYPE_INDICATOR && Byte.compareUnsigned(code, EncodingCodes.LIST8) < 0;
    }

    private boolean is(Span value, byte small, byte large) {
        return bytes[value.start()] == small || bytes[value.start()] == large;
    }

    byte[] bytes() {
        return bytes;
    }

    Header header() {
        return header;
    }

    Map<Object, Annotation> annotations() {
        return annotations;
    }

    @Nullable
    Object annotation(Symbol key) {
        Annotation annotation = annotations.get(key);
        return annotation == null ? null : annotation.value();
    }

    Properties properties() {
        return properties;
    }

    Map<String, Object> applicationProperties() {
        return applicationProperties;
    }

    /** For callers that need a value's exact type, which decoding loses. */
    List<Property> encodedApplicationProperties() {
        List<Span> items = applicationMap == null ? List.of() : items(applicationMap);
        List<Property> all = new ArrayList<>();
        for (int i = 0; i < items.size(); i += 2) {
            all.add(new Property(decode(items.get(i)), items.get(i), items.get(i + 1)));
        }
        return all;
    }

    /** The names of the application properties that are timestamps, which are decoded as numbers. */
    Set<String> timestampProperties() {
        return encodedApplicationProperties().stream()
                .filter(property -> bytes[property.value().start()] == EncodingCodes.TIMESTAMP)
                .map(property -> String.valueOf(property.name()))
                .collect(Collectors.toSet());
    }

    int bareStart() {
        return bareStart;
    }

    boolean hasDataBody() {
        return bodyType == Data.class;
    }

    /** The value of each body section. */
    List<Span> bodyValues() {
        return bodyValues;
    }

    /** All body sections, of which there must be at least one. */
    Span bodySections() {
        return new Span(bodyStart, bodyValues.get(bodyValues.size() - 1).end());
    }
}
