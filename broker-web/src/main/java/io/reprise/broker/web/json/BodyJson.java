package io.reprise.broker.web.json;

import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageText;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.WireReader;
import jakarta.json.stream.JsonGenerator;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Converts a message's body and properties to JSON. Text is unchanged, a map message becomes an object, a stream
 * message becomes an array, and bytes and Java objects become Base64. Stateless.
 */
public final class BodyJson {
    private static final String BODY = "body";

    private BodyJson() {}

    /** Adds {@code bodyKind}, {@code body} and, where the body is in Base64, {@code encoding}. */
    public static void put(Map<String, @Nullable Object> json, Message message) {

        json.put("bodyKind", kind(message));
        switch (message.bodyKind()) {
            case NONE -> {}
            case TEXT -> json.put(BODY, new String(message.body(), StandardCharsets.UTF_8));
            case BYTES, OBJECT -> putBase64(json, message);
            case MAP, STREAM -> putTyped(json, message);
        }
    }

    /** Returns {@code none}, {@code text}, {@code bytes}, {@code map}, {@code stream} or {@code object}. */
    public static String kind(Message message) {
        return message.bodyKind().name().toLowerCase(Locale.ROOT);
    }

    private static void putBase64(Map<String, @Nullable Object> json, Message message) {
        json.put(BODY, base64(message.body()));
        json.put("encoding", "base64");
    }

    /** Falls back to Base64, because a map or stream body that Reprise did not encode may be malformed. */
    private static void putTyped(Map<String, @Nullable Object> json, Message message) {
        decodeTyped(message).ifPresentOrElse(body -> json.put(BODY, body), () -> putBase64(json, message));
    }

    /** Returns a map body as an object and a stream body as an array. Returns empty for any other or malformed body. */
    private static Optional<StreamedJson> decodeTyped(Message message) {
        return isTyped(message) ? Optional.of(out -> writeTyped(message, out)) : Optional.empty();
    }

    /** Returns whether the body is a well-formed map or stream. */
    public static boolean isTyped(Message message) {
        if (message.bodyKind() != BodyKind.MAP && message.bodyKind() != BodyKind.STREAM) {
            return false;
        }
        try {
            DistinctNames names = new DistinctNames();
            readTyped(message, names::add, value -> {});
            return !names.hasRepetition();
        } catch (MalformedWireException malformed) {
            return false;
        }
    }

    private static void writeTyped(Message message, JsonGenerator out) {
        if (message.bodyKind() == BodyKind.MAP) {
            out.writeStartObject();
        } else {
            out.writeStartArray();
        }
        readTyped(message, out::writeKey, value -> JsonText.write(value(value), out));
        out.writeEnd();
    }

    private static void readTyped(Message message, Consumer<String> names, Consumer<@Nullable Object> values) {
        WireReader in = new WireReader(message.body());
        for (int left = in.readCount(); left > 0; left--) {
            if (message.bodyKind() == BodyKind.MAP) {
                names.accept(MessageText.toWellFormed(in.readText()));
            }
            values.accept(TypedValues.read(in));
        }
    }

    /** Converts typed values, such as user properties, to JSON values. */
    public static Map<String, @Nullable Object> map(Map<String, ? extends @Nullable Object> values) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        values.forEach((name, value) -> json.put(name, value(value)));
        return json;
    }

    /** Returns a map or stream body as UTF-8 JSON, or empty for any other body. */
    public static Optional<byte[]> typedText(Message message) {
        return decodeTyped(message).map(JsonText::writeValue);
    }

    private static @Nullable Object value(@Nullable Object value) {
        if (value instanceof Byte || value instanceof Short) {
            return ((Number) value).intValue();
        }
        if (value instanceof Float || value instanceof Double) {
            double number = Double.parseDouble(value.toString());
            return Double.isFinite(number) ? (Object) number : value.toString();
        }
        if (value instanceof byte[] bytes) {
            return base64(bytes);
        }
        return value instanceof Character character ? character.toString() : value;
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
