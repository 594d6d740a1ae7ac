package io.reprise.broker.web.json;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.json.StrictJson;
import jakarta.json.Json;
import jakarta.json.JsonBuilderFactory;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.JsonWriter;
import jakarta.json.JsonWriterFactory;
import jakarta.json.stream.JsonGenerator;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts between JSON in HTTP bodies and plain values: Boolean, Long or BigDecimal, String, null, and maps of these.
 * Parsing is strict: it requires one object in UTF-8, without duplicate names, of at most 1 MiB. Stateless.
 */
public final class JsonText {
    private static final int MAX_BYTES = 1 << 20;
    private static final String BODY = "the request's body";
    private static final JsonBuilderFactory BUILDERS = Json.createBuilderFactory(Map.of());

    private static final JsonWriterFactory LINES =
            Json.createWriterFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true));

    private JsonText() {}

    /** Reads one JSON object, keeping its order, or throws PARSE_ERROR. An empty stream is an empty object. */
    public static Map<String, @Nullable Object> readObject(InputStream in) {
        String text = StrictJson.decode(readBytes(in, MAX_BYTES), BODY);
        return text.isBlank() ? new LinkedHashMap<>() : StrictJson.toMap(StrictJson.parse(text, BODY));
    }

    /** Parses one JSON object, without a size limit, or throws PARSE_ERROR. */
    public static JsonObject parseObject(byte[] utf8) {
        return StrictJson.parse(utf8, BODY);
    }

    /** Parses one JSON value of any type. Returns empty if the bytes are not valid JSON or are nested too deeply. */
    public static Optional<JsonValue> valueOf(byte[] utf8) {
        try {
            String inObject = "{\"value\":" + StrictJson.decode(utf8, BODY) + "}";
            JsonObject read = StrictJson.parse(inObject, BODY);
            return Optional.ofNullable(read.get("value")).filter(value -> read.size() == 1);
        } catch (BrokerException invalid) {
            return Optional.empty();
        }
    }

    /** Writes an indented JSON object with a final line break, for people and for diff tools. */
    public static byte[] writeLines(Map<String, ? extends @Nullable Object> object) {
        StringWriter text = new StringWriter();
        try (JsonWriter writer = LINES.createWriter(text)) {
            writer.write(toJson(object));
        }
        return (text.toString().strip() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Writes a JSON object as UTF-8. Values may also be maps and collections. */
    public static byte[] writeObject(Map<String, ? extends @Nullable Object> object) {
        return toJson(object).toString().getBytes(StandardCharsets.UTF_8);
    }

    private static JsonObject toJson(Map<String, ? extends @Nullable Object> object) {
        @SuppressWarnings({"unchecked", "NullAway"}) // the factory copies the map and converts null to JSON null
        Map<String, Object> values = (Map<String, Object>) object;
        return BUILDERS.createObjectBuilder(values).build();
    }

    /** Writes a JSON array as UTF-8. Values may also be maps and collections. */
    public static byte[] writeList(Collection<? extends @Nullable Object> list) {
        @SuppressWarnings({"unchecked", "NullAway"}) // the factory copies the list and converts null to JSON null
        Collection<Object> values = (Collection<Object>) list;
        return BUILDERS.createArrayBuilder(values).build().toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Reads the whole stream. Throws PARSE_ERROR if it exceeds {@code maxBytes} or cannot be read to its end. */
    public static byte[] readBytes(InputStream in, int maxBytes) {
        try {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw BrokerException.refused(
                        ErrorCode.PARSE_ERROR,
                        BODY,
                        "too large, more than " + maxBytes + " bytes",
                        "at most " + maxBytes + " bytes");
            }
            return bytes;
        } catch (IOException truncated) {
            throw StrictJson.unreadable(BODY, "it is incomplete");
        }
    }
}
