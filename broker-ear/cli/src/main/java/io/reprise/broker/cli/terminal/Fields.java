package io.reprise.broker.cli.terminal;

import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonReaderFactory;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and builds JSON. An absent field reads as empty or zero. */
public final class Fields {
    private static final JsonProvider JSON = JsonProvider.provider();

    /** Parsson's default limit of 15,000,000 characters is less than a message may have. */
    private static final JsonReaderFactory READERS =
            JSON.createReaderFactory(Map.of("org.eclipse.parsson.maxParsingLimit", Integer.MAX_VALUE));

    private Fields() {}

    public static Optional<JsonObject> parse(String text) {
        try (var reader = READERS.createReader(new StringReader(text))) {
            return reader.readValue() instanceof JsonObject object ? Optional.of(object) : Optional.empty();
        } catch (JsonException malformed) {
            return Optional.empty();
        }
    }

    public static JsonObject object(Map<String, ?> fields) {
        return JSON.createObjectBuilder(fields).build();
    }

    public static JsonArray array(List<?> values) {
        return JSON.createArrayBuilder(values).build();
    }

    public static JsonObject with(JsonObject object, String name, List<?> values) {
        return JSON.createObjectBuilder(object).add(name, array(values)).build();
    }

    public static JsonObject child(JsonObject object, String name) {
        return object.get(name) instanceof JsonObject child ? child : JsonValue.EMPTY_JSON_OBJECT;
    }

    public static List<JsonObject> rows(JsonObject object, String name) {
        return object.get(name) instanceof JsonArray array ? array.getValuesAs(JsonObject.class) : List.of();
    }

    public static long number(JsonObject object, String name) {
        return object.get(name) instanceof JsonNumber number ? number.longValue() : 0;
    }

    public static String text(JsonObject object, String name) {
        JsonValue value = object.get(name);
        return value instanceof JsonString string ? string.getString() : value == null ? "" : value.toString();
    }

    /** Formats a field that holds Unix seconds, where 0 means none. */
    public static String time(JsonObject object, String name) {
        long seconds = number(object, name);
        return seconds == 0 ? "" : Instant.ofEpochSecond(seconds).toString();
    }

    /** Formats a field that counts messages. */
    public static String messages(JsonObject object, String name) {
        return messages(number(object, name));
    }

    public static String messages(long count) {
        return count + (count == 1 ? " message" : " messages");
    }
}
