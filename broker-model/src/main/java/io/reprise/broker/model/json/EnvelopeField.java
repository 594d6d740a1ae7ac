package io.reprise.broker.model.json;

import io.reprise.broker.model.message.Envelope;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.WireWriter;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.Base64;
import java.util.Locale;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * The field of a {@link MessageDocument} that holds an {@link Envelope}. An envelope can repeat properties and point into
 * the body, so a checksum reveals that it no longer fits an edited message.
 */
final class EnvelopeField {
    static final String NAME = "envelope";
    private static final String CHECKSUM = "checksum";

    private EnvelopeField() {}

    static JsonObject write(Envelope envelope, Message message, int bodyLength) {
        return TypedJson.JSON
                .createObjectBuilder()
                .add(name(envelope.protocol()), Base64.getEncoder().encodeToString(envelope.bytes()))
                .add(CHECKSUM, checksum(envelope, message, bodyLength))
                .build();
    }

    /** @param message the message without its envelope */
    static Envelope read(JsonValue value, Message message, int bodyLength) {
        JsonObject json = TypedJson.object(NAME, value);
        for (Envelope.Protocol protocol : Envelope.Protocol.values()) {
            JsonValue bytes = json.get(name(protocol));
            if (bytes != null) {
                Envelope envelope = new Envelope(protocol, TypedJson.base64(NAME, TypedJson.text(NAME, bytes)));
                if (checksum(envelope, message, bodyLength).equals(json.getString(CHECKSUM, ""))) {
                    return envelope;
                }
            }
        }
        throw TypedJson.invalid(
                NAME, "does not fit the message", "as exported. Remove this field from a message that you have edited");
    }

    private static String name(Envelope.Protocol protocol) {
        return protocol.name().toLowerCase(Locale.ROOT);
    }

    private static String checksum(Envelope envelope, Message message, int bodyLength) {
        WireWriter covered = new WireWriter(256)
                .writeBytes(envelope.bytes())
                .writeByte(message.bodyKind().code())
                .writeInt(bodyLength);
        TypedValues.writeMap(covered, new TreeMap<>(message.properties()));
        CRC32C checksum = new CRC32C();
        checksum.update(covered.toByteArray());
        return "%08x".formatted(checksum.getValue());
    }
}
