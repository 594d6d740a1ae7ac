package io.reprise.broker.web.json;

import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.WireReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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

    /** Decodes a map body to a map and a stream body to a list. Returns empty for any other or malformed body. */
    private static Optional<Object> decodeTyped(Message message) {
        WireReader in = new WireReader(message.body());
        try {
            return switch (message.bodyKind()) {
                case MAP -> Optional.of(map(TypedValues.readMap(in)));
                case STREAM -> Optional.of(list(TypedValues.readList(in)));
                default -> Optional.empty();
            };
        } catch (MalformedWireException malformed) {
            return Optional.empty();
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
        return decodeTyped(message)
                .map(body -> body instanceof Map<?, ?> map
                        ? JsonText.writeObject(withStringKeys(map))
                        : JsonText.writeList((List<?>) body));
    }

    private static Map<String, @Nullable Object> withStringKeys(Map<?, ?> map) {
        Map<String, @Nullable Object> result = new LinkedHashMap<>();
        map.forEach((name, value) -> result.put(String.valueOf(name), value));
        return result;
    }

    private static List<@Nullable Object> list(List<@Nullable Object> values) {
        List<@Nullable Object> json = new ArrayList<>();
        values.forEach(value -> json.add(value(value)));
        return json;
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
