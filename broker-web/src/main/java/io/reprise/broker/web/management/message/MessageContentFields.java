package io.reprise.broker.web.management.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.web.json.BodyJson;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Row;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The attributes that require reading a message: the kind and size of its body and, if allowed, its content. */
public final class MessageContentFields {
    private static final int PREVIEW_BYTES = 256;

    private static final AttributeTable<Message> WITHOUT_CONTENT = addBodySummary(new AttributeTable<>());
    private static final AttributeTable<Message> WITH_CONTENT =
            addBodySummary(headers()).text("payloadPreview", MessageContentFields::preview);

    private MessageContentFields() {}

    public static Columns addTo(Columns columns, boolean showsPayloads) {
        return columns.and(attributes(showsPayloads).columns());
    }

    /** Returns a copy of the row with the message's content attributes. */
    public static Row addTo(Row row, Message message, boolean showsPayloads) {
        Map<String, Object> attributes = new LinkedHashMap<>(row.attributes());
        attributes.putAll(attributes(showsPayloads).read(message));
        return new Row(row.name(), attributes, row.links());
    }

    private static AttributeTable<Message> attributes(boolean showsPayloads) {
        return showsPayloads ? WITH_CONTENT : WITHOUT_CONTENT;
    }

    private static AttributeTable<Message> headers() {
        return new AttributeTable<Message>()
                .text("messageId", message -> text(message.messageId()))
                .text("correlationId", message -> text(message.correlationId()))
                .text("type", message -> text(message.type()))
                .text("contentType", message -> text(message.contentType()))
                .text("replyTo", message -> text(message.replyTo()))
                .add("properties", Map.class, message -> BodyJson.map(message.properties()));
    }

    private static AttributeTable<Message> addBodySummary(AttributeTable<Message> table) {
        return table.text("bodyKind", BodyJson::kind).number("payloadSize", Message::bodyLength);
    }

    private static String text(@Nullable Object value) {
        return Objects.toString(value, "");
    }

    /** Returns the first 256 bytes of the body: text cut at a character boundary, or other bodies in Base64. */
    private static String preview(Message message) {
        ByteBuffer prefix = ByteBuffer.wrap(prefix(message));
        return message.bodyKind() == BodyKind.TEXT
                ? decodeCompleteCharacters(prefix)
                : new String(Base64.getEncoder().encode(prefix).array(), StandardCharsets.ISO_8859_1);
    }

    /** Returns nothing if a large body has just been deleted or is damaged. */
    private static byte[] prefix(Message message) {
        try {
            return message.openBody().readNBytes(PREVIEW_BYTES);
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.NOT_FOUND && e.code() != ErrorCode.CORRUPT_BODY) {
                throw e;
            }
            return new byte[0];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String decodeCompleteCharacters(ByteBuffer utf8) {
        CharBuffer characters = CharBuffer.allocate(utf8.remaining());
        StandardCharsets.UTF_8
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE)
                .decode(utf8, characters, false);
        return characters.flip().toString();
    }
}
