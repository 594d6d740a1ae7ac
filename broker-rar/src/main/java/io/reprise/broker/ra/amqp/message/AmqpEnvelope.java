package io.reprise.broker.ra.amqp.message;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.reprise.broker.model.message.Corrections;
import io.reprise.broker.model.message.Envelope;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.ra.amqp.message.Sections.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.buffer.ProtonBufferAllocator;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.codec.Decoder;
import org.apache.qpid.protonj2.codec.DecoderState;
import org.apache.qpid.protonj2.types.Symbol;
import org.jspecify.annotations.Nullable;

/**
 * What is stored beside the body so that AMQP consumers get the publisher's exact bytes.
 *
 * <p>The stored form is a version byte, the priority, the number of annotations, their encoded entries and the template. The template
 * describes the bare message and footer as pieces: literal bytes, followed by the offset and length of a part of the stored body.
 *
 * @param priority as published, 0 to 255
 */
record AmqpEnvelope(int priority, int annotationCount, byte[] annotations, List<Piece> template) {
    private static final int VERSION = 1;

    record Piece(byte[] literal, int bodyOffset, int bodyLength) {}

    static Envelope store(Sections message, MappedBody body) {
        WireWriter annotations = new WireWriter(64);
        int count = 0;
        for (Map.Entry<Object, Sections.Annotation> annotation :
                message.annotations().entrySet()) {
            if (!BrokerAnnotations.isReserved(annotation.getKey())) {
                Span entry = annotation.getValue().entry();
                annotations.writeRaw(message.bytes(), entry.start(), entry.length());
                count++;
            }
        }
        WireWriter out = new WireWriter(256)
                .writeByte(VERSION)
                .writeByte(message.header().getPriority())
                .writeVarInt(count)
                .writeBytes(annotations.toByteArray());
        List<Piece> template = template(message, body);
        out.writeVarInt(template.size());
        template.forEach(piece ->
                out.writeBytes(piece.literal).writeVarInt(piece.bodyOffset).writeVarInt(piece.bodyLength));
        return new Envelope(Envelope.Protocol.AMQP, out.toByteArray());
    }

    private static List<Piece> template(Sections message, MappedBody body) {
        byte[] encoded = message.bytes();
        List<Piece> pieces = new ArrayList<>(2);
        int position = message.bareStart();
        int bodyPosition = 0;
        for (Span part : body.shared()) {
            int offset = find(encoded, part, body.bytes(), bodyPosition);
            if (offset < 0) {
                break;
            }
            pieces.add(new Piece(Arrays.copyOfRange(encoded, position, part.start()), offset, part.length()));
            position = part.end();
            bodyPosition = offset + part.length();
        }
        pieces.add(new Piece(Arrays.copyOfRange(encoded, position, encoded.length), 0, 0));
        return pieces;
    }

    private static int find(byte[] encoded, Span part, byte[] body, int from) {
        if (Arrays.equals(encoded, part.start(), part.end(), body, from, Math.min(body.length, from + part.length()))) {
            return from;
        }
        int found = ByteBufUtil.indexOf(
                Unpooled.wrappedBuffer(encoded, part.start(), part.length()),
                Unpooled.wrappedBuffer(body, from, body.length - from));
        return found < 0 ? -1 : from + found;
    }

    /** Returns null for a message that was published through another protocol. */
    static @Nullable AmqpEnvelope of(Message message) {
        Envelope envelope = message.envelope();
        if (envelope == null || envelope.protocol() != Envelope.Protocol.AMQP) {
            return null;
        }
        WireReader in = new WireReader(envelope.bytes());
        int version = in.readByte();
        if (version != VERSION) {
            throw new MalformedWireException("AMQP envelope version " + version + ", allowed " + VERSION);
        }
        return new AmqpEnvelope(in.readByte(), in.readVarInt(), in.readBytes(), readTemplate(in));
    }

    private static List<Piece> readTemplate(WireReader in) {
        List<Piece> pieces = new ArrayList<>(2);
        for (int left = in.readCount(); left > 0; left--) {
            pieces.add(new Piece(in.readBytes(), in.readVarInt(), in.readVarInt()));
        }
        return pieces;
    }

    AmqpEnvelope withoutAnnotations(Set<Symbol> keys) {
        if (keys.isEmpty()) {
            return this;
        }
        Decoder decoder = CodecFactory.getDefaultDecoder();
        DecoderState state = decoder.newDecoderState();
        ProtonBuffer in = ProtonBufferAllocator.defaultAllocator().copy(annotations);
        WireWriter kept = new WireWriter(annotations.length);
        int count = 0;
        while (in.isReadable()) {
            int start = in.getReadOffset();
            Object key = decoder.readObject(in, state);
            decoder.readNextTypeDecoder(in, state).skipValue(in, state);
            if (!keys.contains(Symbol.valueOf(key.toString()))) {
                kept.writeRaw(annotations, start, in.getReadOffset() - start);
                count++;
            }
        }
        return new AmqpEnvelope(priority, count, kept.toByteArray(), template);
    }

    /** Returns the message that was published, if its body has since been corrected. The content of that body is then arbitrary. */
    @Nullable
    Sections beforeCorrection(Message message) {
        Object editedFrom = message.properties().get(Corrections.EDITED_FROM);
        if (editedFrom == null) {
            return null;
        }
        int bodyLength = template.stream()
                .mapToInt(piece -> piece.bodyOffset + piece.bodyLength)
                .max()
                .orElse(0);
        byte[] body = Arrays.copyOf(message.body(), bodyLength);
        WireWriter out = new WireWriter(message.sizeBytes());
        template.forEach(piece -> {
            out.writeRaw(piece.literal, 0, piece.literal.length);
            out.writeRaw(body, piece.bodyOffset, piece.bodyLength);
        });
        Sections published = new Sections(out.toByteArray());
        // A consumer may have forwarded a correction, with its properties.
        Object sent = published.applicationProperties().get(Corrections.EDITED_FROM);
        return editedFrom.equals(JmsMapping.propertyValue(sent)) ? null : published;
    }

    void writeBareMessage(ProtonBuffer out, byte[] body) {
        template.forEach(piece -> out.writeBytes(piece.literal).writeBytes(body, piece.bodyOffset, piece.bodyLength));
    }
}
