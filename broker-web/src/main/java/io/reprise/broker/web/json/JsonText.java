package io.reprise.broker.web.json;

import jakarta.json.Json;
import jakarta.json.JsonBuilderFactory;
import jakarta.json.JsonObject;
import jakarta.json.JsonWriter;
import jakarta.json.JsonWriterFactory;
import jakarta.json.stream.JsonGenerator;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes plain values as JSON: Boolean, numbers, String, null, and maps and collections of these. Stateless. */
public final class JsonText {

    private static final JsonBuilderFactory BUILDERS = Json.createBuilderFactory(Map.of());

    private static final JsonWriterFactory LINES =
            Json.createWriterFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true));

    private JsonText() {}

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

    /** Starts a response with a JSON body that must not be cached. */
    public static Response.ResponseBuilder uncachedResponse(int status, byte[] json) {
        return Response.status(status)
                .type(MediaType.APPLICATION_JSON_TYPE)
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .entity(json);
    }
}
