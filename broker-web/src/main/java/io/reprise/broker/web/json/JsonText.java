package io.reprise.broker.web.json;

import io.reprise.broker.model.message.MessageText;
import jakarta.json.Json;
import jakarta.json.JsonBuilderFactory;
import jakarta.json.stream.JsonGenerator;
import jakarta.json.stream.JsonGeneratorFactory;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayOutputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes plain values as JSON: Boolean, numbers, String, null, {@link StreamedJson}, and maps and collections of these. Stateless. */
public final class JsonText {

    private static final JsonBuilderFactory BUILDERS = Json.createBuilderFactory(Map.of());

    private static final JsonGeneratorFactory COMPACT = Json.createGeneratorFactory(Map.of());
    private static final JsonGeneratorFactory LINES =
            Json.createGeneratorFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true));

    private JsonText() {}

    /** Writes an indented JSON object with a final line break, for people and for diff tools. */
    public static byte[] writeLines(Map<String, ? extends @Nullable Object> object) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = LINES.createGenerator(text)) {
            write(object, out);
        }
        return (text.toString().strip() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Writes a JSON object as UTF-8. Values may also be maps and collections. */
    public static byte[] writeObject(Map<String, ? extends @Nullable Object> object) {
        return writeValue(object);
    }

    static byte[] writeValue(Object value) {
        ByteArrayOutputStream utf8 = new ByteArrayOutputStream();
        try (JsonGenerator out = COMPACT.createGenerator(utf8)) {
            write(value, out);
        }
        return utf8.toByteArray();
    }

    static void write(@Nullable Object value, JsonGenerator out) {
        if (value == null) {
            out.writeNull();
        } else if (value instanceof String text) {
            out.write(MessageText.toWellFormed(text));
        } else if (value instanceof Long || value instanceof Integer) {
            out.write(((Number) value).longValue());
        } else if (value instanceof StreamedJson streamed) {
            streamed.writeTo(out);
        } else if (value instanceof Map<?, ?> map) {
            out.writeStartObject();
            map.forEach((name, member) -> write(member, out.writeKey(MessageText.toWellFormed((String) name))));
            out.writeEnd();
        } else if (value instanceof Collection<?> items) {
            out.writeStartArray();
            items.forEach(item -> write(item, out));
            out.writeEnd();
        } else {
            out.write(BUILDERS.createArrayBuilder(List.of(value)).build().get(0));
        }
    }

    /** Starts a response with a JSON body that must not be cached. */
    public static Response.ResponseBuilder uncachedResponse(int status, byte[] json) {
        return Response.status(status)
                .type(MediaType.APPLICATION_JSON_TYPE)
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .entity(json);
    }
}
