package io.reprise.broker.model.json;

import static io.reprise.broker.model.json.TypedJson.JSON;
import static io.reprise.broker.model.json.TypedJson.invalid;

import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.MessageText;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.Utf8Text;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The fields of a {@link MessageDocument} that hold the body. Any body can be in Base64, as it is stored. */
final class BodyFields {
    static final String KIND = "bodyKind";
    static final String BODY = "body";
    static final String ENCODING = "encoding";
    private static final String BASE64 = "base64";

    private BodyFields() {}

    static String name(BodyKind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    static void write(JsonObjectBuilder json, BodyKind kind, byte[] body) {
        if (kind != BodyKind.NONE || body.length > 0) {
            readable(kind, body)
                    .ifPresentOrElse(
                            value -> json.add(BODY, value),
                            () -> json.add(ENCODING, BASE64)
                                    .add(BODY, Base64.getEncoder().encodeToString(body)));
        }
    }

    /** Returns the body as JSON, if that reads back to the same bytes. */
    private static Optional<JsonValue> readable(BodyKind kind, byte[] body) {
        try {
            return switch (kind) {
                case TEXT -> Utf8Text.tryDecode(body).map(JSON::createValue);
                case MAP, STREAM ->
                    Optional.of(decode(kind, new WireReader(body)))
                            .filter(json -> Arrays.equals(encode(kind, json), body));
                default -> Optional.empty();
            };
        } catch (MalformedWireException malformed) {
            return Optional.empty();
        }
    }

    private static JsonValue decode(BodyKind kind, WireReader in) {
        if (kind == BodyKind.MAP) {
            return TypedJson.writeMap(TypedValues.readMap(in));
        }
        JsonArrayBuilder items = JSON.createArrayBuilder();
        TypedValues.readList(in).forEach(item -> items.add(TypedJson.write(item)));
        return items.build();
    }

    static void read(JsonObject json, MessageBuilder message) {
        JsonValue body = present(json, BODY);
        JsonValue encoding = present(json, ENCODING);
        if (encoding != null && !BASE64.equalsIgnoreCase(TypedJson.text(ENCODING, encoding))) {
            throw invalid(ENCODING, encoding.toString(), BASE64);
        }
        BodyKind kind = kind(present(json, KIND), body, encoding != null);
        if (body == null) {
            message.body(kind, emptyBody(kind));
        } else {
            message.body(
                    kind, encoding == null ? encode(kind, body) : TypedJson.base64(BODY, TypedJson.text(BODY, body)));
        }
    }

    private static byte[] emptyBody(BodyKind kind) {
        return switch (kind) {
            case MAP -> encode(kind, JsonValue.EMPTY_JSON_OBJECT);
            case STREAM -> encode(kind, JsonValue.EMPTY_JSON_ARRAY);
            default -> new byte[0];
        };
    }

    private static BodyKind kind(@Nullable JsonValue named, @Nullable JsonValue body, boolean base64) {
        if (named == null) {
            return body == null ? BodyKind.NONE : base64 ? BodyKind.BYTES : BodyKind.TEXT;
        }
        for (BodyKind kind : BodyKind.values()) {
            if (kind.name().equalsIgnoreCase(TypedJson.text(KIND, named))) {
                return kind;
            }
        }
        throw invalid(KIND, named.toString(), "none, text, bytes, map, stream or object");
    }

    private static byte[] encode(BodyKind kind, JsonValue body) {
        if (kind == BodyKind.TEXT && body instanceof JsonString text) {
            return MessageText.encode(text.getString());
        }
        WireWriter out = new WireWriter(64);
        if (kind == BodyKind.MAP && body instanceof JsonObject entries) {
            TypedValues.writeMap(out, TypedJson.readMap(BODY, entries));
        } else if (kind == BodyKind.STREAM && body instanceof JsonArray items) {
            List<@Nullable Object> values = new ArrayList<>();
            items.forEach(item -> values.add(TypedJson.read(BODY + "[" + values.size() + "]", item)));
            TypedValues.writeList(out, values);
        } else {
            throw invalid(
                    BODY,
                    TypedJson.typeOf(body) + " with the bodyKind " + name(kind),
                    "a string for text, an object for map, an array for stream, or a string with \"encoding\":\"base64\"");
        }
        return out.toByteArray();
    }

    /** Returns a field's value, or null if it is absent or JSON null. */
    static @Nullable JsonValue present(JsonObject json, String field) {
        JsonValue value = json.get(field);
        return value == null || value.getValueType() == JsonValue.ValueType.NULL ? null : value;
    }
}
