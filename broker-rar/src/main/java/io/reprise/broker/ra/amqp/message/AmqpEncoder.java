package io.reprise.broker.ra.amqp.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.BodyLabels;
import io.reprise.broker.model.message.Corrections;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.WellFormedMessages;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.ra.jms.message.InboundMessages;
import io.reprise.broker.ra.live.LiveDelivery;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.buffer.impl.ProtonByteArrayBuffer;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.codec.Encoder;
import org.apache.qpid.protonj2.codec.EncoderState;
import org.apache.qpid.protonj2.codec.EncodingCodes;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.UnsignedLong;
import org.apache.qpid.protonj2.types.messaging.AmqpSequence;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.ApplicationProperties;
import org.apache.qpid.protonj2.types.messaging.Data;
import org.apache.qpid.protonj2.types.messaging.Header;
import org.apache.qpid.protonj2.types.messaging.MessageAnnotations;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.jspecify.annotations.Nullable;

/** Encodes a stored message for an AMQP consumer. */
public final class AmqpEncoder {
    private static final Encoder ENCODER = CodecFactory.getDefaultEncoder();
    private static final long MAX_UINT = 0xFFFF_FFFFL;

    private final StoredMessage stored;
    private final Message message;
    private final Modifications modifications;
    private final ProtonBuffer out;
    private final EncoderState state = ENCODER.newEncoderState();

    private AmqpEncoder(StoredMessage stored) {
        this.stored = stored;
        message = WellFormedMessages.of(stored.message());
        modifications = Modifications.of(stored);
        out = new ProtonByteArrayBuffer(message.sizeBytes() + 512);
    }

    /** Returns the payload of a transfer. Any thread. */
    public static ProtonBuffer encode(StoredMessage stored, long nowMillis) {
        AmqpEncoder encoder = new AmqpEncoder(stored);
        AmqpEnvelope envelope = AmqpEnvelope.of(encoder.message);
        encoder.writeHeader(envelope == null ? encoder.message.priority() : envelope.priority(), nowMillis);
        if (envelope == null) {
            encoder.writeConverted();
        } else {
            encoder.writeOriginal(envelope.withoutAnnotations(
                    encoder.modifications.annotations().keySet()));
        }
        return encoder.out;
    }

    private void writeHeader(int priority, long nowMillis) {
        boolean doubted = stored instanceof Delivery delivery && delivery.doubted();
        Header header = new Header()
                .setDurable(message.deliveryMode() == DeliveryMode.PERSISTENT && !(stored instanceof LiveDelivery))
                .setPriority((byte) priority)
                .setDeliveryCount(stored.deliveryCount() - (doubted ? 0L : 1L) + modifications.uncountedFailures());
        long ttlMillis = stored.expirationMillis() > 0 ? Math.max(1, stored.expirationMillis() - nowMillis) : 0;
        if (ttlMillis > 0 && ttlMillis < MAX_UINT) {
            header.setTimeToLive(ttlMillis);
        }
        write(header);
    }

    /** The publisher's annotations are copied as bytes, because decoding loses types such as timestamp. */
    private void writeOriginal(AmqpEnvelope envelope) {
        Map<Symbol, Object> annotations = BrokerAnnotations.of(stored);
        annotations.putAll(modifications.annotations());
        writeMap(MessageAnnotations.DESCRIPTOR_CODE, envelope.annotationCount(), envelope.annotations(), annotations);
        Sections published = envelope.beforeCorrection(message);
        if (published == null) {
            envelope.writeBareMessage(out, message.body());
        } else {
            writeCorrected(published);
        }
    }

    /** Keeps the publisher's types. The footer is dropped, because it describes the original [AMQP 1.0 §3.2.9]. */
    private void writeCorrected(Sections published) {
        write(published.properties().setContentType(message.contentType()));
        List<Sections.Property> kept = published.encodedApplicationProperties().stream()
                .filter(property -> !Corrections.EDITED_FROM.equals(property.name()))
                .toList();
        WireWriter entries = new WireWriter(256);
        kept.forEach(property -> entries.writeRaw(
                published.bytes(),
                property.key().start(),
                property.key().length() + property.value().length()));
        writeMap(
                ApplicationProperties.DESCRIPTOR_CODE,
                kept.size(),
                entries.toByteArray(),
                Collections.singletonMap(
                        Corrections.EDITED_FROM, message.properties().get(Corrections.EDITED_FROM)));
        if (published.hasDataBody()) {
            write(new Data(message.body()));
        } else if (published.bodyValues().stream().anyMatch(published::isBinary)) {
            write(new AmqpValue<>(new Binary(message.body())));
        } else {
            writeBody();
        }
    }

    private void writeMap(UnsignedLong descriptor, int encodedCount, byte[] encodedEntries, Map<?, ?> added) {
        writeSection(descriptor, EncodingCodes.MAP32, 2 * (encodedCount + added.size()), () -> {
            out.writeBytes(encodedEntries);
            added.forEach((key, value) -> {
                write(key);
                write(value);
            });
        });
    }

    /** The codec's own encoder of lists throws for a null element. */
    private void writeSequence(List<@Nullable Object> items) {
        writeSection(
                AmqpSequence.DESCRIPTOR_CODE, EncodingCodes.LIST32, items.size(), () -> items.forEach(this::write));
    }

    private void writeSection(UnsignedLong descriptor, byte formatCode, int count, Runnable writeItems) {
        out.writeByte(EncodingCodes.DESCRIBED_TYPE_INDICATOR);
        write(descriptor);
        int sizeOffset = out.writeByte(formatCode).getWriteOffset();
        out.writeInt(0).writeInt(count);
        writeItems.run();
        out.setInt(sizeOffset, out.getWriteOffset() - sizeOffset - Integer.BYTES);
    }

    private void writeConverted() {
        Map<Symbol, Object> annotations = BrokerAnnotations.of(stored);
        annotations.put(JmsMapping.MESSAGE_TYPE, (byte) JmsMapping.MESSAGE_TYPES.indexOf(message.bodyKind()));
        if (message.deliveryTimeMillis() > 0) {
            annotations.put(JmsMapping.DELIVERY_TIME, message.deliveryTimeMillis());
        }
        annotations.putAll(modifications.annotations());
        write(new MessageAnnotations(annotations));
        Properties fields = fields();
        Map<String, Object> properties = new LinkedHashMap<>(message.properties());
        if (properties.get(JmsMapping.GROUP_ID) instanceof String group) {
            fields.setGroupId(group);
            properties.remove(JmsMapping.GROUP_ID);
        }
        if (properties.get(JmsMapping.GROUP_SEQUENCE) instanceof Integer sequence) {
            fields.setGroupSequence(Integer.toUnsignedLong(sequence));
            properties.remove(JmsMapping.GROUP_SEQUENCE);
        }
        if (properties.get(BodyLabels.CONTENT_ENCODING) instanceof String encoding) {
            fields.setContentEncoding(encoding);
            properties.remove(BodyLabels.CONTENT_ENCODING);
        }
        write(fields);
        if (!properties.isEmpty()) {
            write(new ApplicationProperties(properties));
        }
        writeBody();
    }

    private Properties fields() {
        Properties fields = new Properties()
                .setMessageId(JmsMapping.idValue(message.messageId()))
                .setCorrelationId(JmsMapping.idValue(message.correlationId()))
                .setTo(Address.of(message.topic()).text())
                .setSubject(message.type())
                .setContentType(contentType());
        if (message.replyTo() != null) {
            fields.setReplyTo(Address.of(message.replyTo()).text());
        }
        if (message.senderTimestampMillis() > 0) {
            fields.setCreationTime(message.senderTimestampMillis());
        }
        if (stored.expirationMillis() > 0) {
            fields.setAbsoluteExpiryTime(stored.expirationMillis());
        }
        return fields;
    }

    private @Nullable String contentType() {
        if (message.bodyKind() == BodyKind.OBJECT) {
            return JmsMapping.SERIALIZED_OBJECT;
        }
        return InboundMessages.hasText(message) ? message.contentType() : null;
    }

    private void writeBody() {
        byte[] body = message.body();
        switch (message.bodyKind()) {
            case NONE -> write(new AmqpValue<>(null));
            case TEXT -> write(new AmqpValue<>(InboundMessages.hasText(message) ? new String(body, UTF_8) : null));
            case BYTES -> write(new Data(body));
            case OBJECT -> write(new Data(body.length == 0 ? serializedNull() : body));
            case MAP -> write(new AmqpValue<>(body.length == 0 ? Map.of() : entries(body)));
            case STREAM -> writeSequence(body.length == 0 ? List.of() : items(body));
        }
    }

    private static byte[] serializedNull() {
        return HexFormat.of().parseHex("aced000570");
    }

    private static Map<String, @Nullable Object> entries(byte[] body) {
        Map<String, @Nullable Object> entries = TypedValues.readMap(new WireReader(body));
        entries.replaceAll((name, value) -> value instanceof byte[] bytes ? new Binary(bytes) : value);
        return entries;
    }

    private static List<@Nullable Object> items(byte[] body) {
        List<@Nullable Object> items = TypedValues.readList(new WireReader(body));
        items.replaceAll(value -> value instanceof byte[] bytes ? new Binary(bytes) : value);
        return items;
    }

    private void write(@Nullable Object value) {
        ENCODER.writeObject(out, state, value);
    }
}
