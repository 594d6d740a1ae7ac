package io.reprise.broker.model.json;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import jakarta.json.Json;
import jakarta.json.JsonConfig;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonReaderFactory;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses untrusted JSON strictly. The input must be a single object in UTF-8, without duplicate keys or trailing
 * content. Stateless.
 */
public final class StrictJson {
    /** Parsson's default of 15,000,000 characters is less than a message may have. Callers bound their input. */
    static final String SIZE_LIMIT = "org.eclipse.parsson.maxParsingLimit";

    private static final int MAX_UNCOUNTED_VALUES = 32_768;

    private static final JsonReaderFactory READERS = Json.createReaderFactory(
            Map.of(JsonConfig.KEY_STRATEGY, JsonConfig.KeyStrategy.NONE, SIZE_LIMIT, Integer.MAX_VALUE));

    private static final Pattern CHARACTER_CODE = Pattern.compile("^Unexpected char (-?\\d{1,5})");
    private static final Map<String, String> TOKENS = Map.of(
            "CURLYOPEN",
            "'{'",
            "CURLYCLOSE",
            "'}'",
            "SQUAREOPEN",
            "'['",
            "SQUARECLOSE",
            "']'",
            "COMMA",
            "','",
            "COLON",
            "':'",
            "STRING",
            "string",
            "NUMBER",
            "number",
            "EOF",
            "end of input");

    private StrictJson() {}

    /** Parses one JSON object from UTF-8, or throws a {@code PARSE_ERROR} that names {@code source}. */
    public static JsonObject parse(byte[] utf8, String source) {
        return parse(utf8, source, bytes -> {});
    }

    /** Like {@link #parse(byte[], String)}, but reports the heap that the values take, as a {@link JsonCursor} does. */
    public static JsonObject parse(byte[] utf8, String source, IntConsumer heapBytes) {
        try (JsonCursor json = new JsonCursor(utf8, source, heapBytes)) {
            return json.readObject();
        }
    }

    /** @throws BrokerException PARSE_ERROR if the bytes are not UTF-8 */
    private static String decode(byte[] utf8, String source) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(utf8))
                    .toString();
        } catch (CharacterCodingException notUtf8) {
            throw unreadable(source, "it is not UTF-8");
        }
    }

    /**
     * Parses one JSON object from UTF-8 to plain values, as {@link #toMap} does. Blank input is an empty object. No memory budget counts the
     * result, so it may have only {@value #MAX_UNCOUNTED_VALUES} values, of which an object or array takes two.
     */
    public static Map<String, @Nullable Object> parseOrEmpty(byte[] utf8, String source) {
        AtomicInteger heapBytes = new AtomicInteger();
        IntConsumer limit = bytes -> {
            if (heapBytes.addAndGet(bytes) > MAX_UNCOUNTED_VALUES * JsonCursor.VALUE_BYTES) {
                throw BrokerException.refused(
                        ErrorCode.PARSE_ERROR, source, "too many JSON values", "at most " + MAX_UNCOUNTED_VALUES);
            }
        };
        return decode(utf8, source).isBlank() ? new LinkedHashMap<>() : toMap(parse(utf8, source, limit));
    }

    /** Parses a single JSON object. */
    public static JsonObject parse(String text, String source) {
        return parse(text.getBytes(StandardCharsets.UTF_8), source);
    }

    /** Replaces the parser's character codes and token names. The input is not quoted, because it may hold a secret. */
    static String describe(String message) {
        String text = CHARACTER_CODE.matcher(message).replaceFirst(match -> {
            int code = Integer.parseInt(match.group(1));
            return Matcher.quoteReplacement(
                    code < 0
                            ? "unexpected EOF"
                            : (code > ' ' && code <= '~' ? "unexpected '%c'" : "unexpected U+%04X").formatted(code));
        });
        for (Map.Entry<String, String> token : TOKENS.entrySet()) {
            text = text.replace(token.getKey(), token.getValue());
        }
        return text.replace("Invalid token=", "unexpected ")
                .replaceFirst("\\(line no=(\\d+), column no=(\\d+), offset=-?\\d+\\)", "line $1, column $2")
                .replaceFirst("\\. Expected tokens are: \\[(.*)]", ", expected $1");
    }

    /**
     * Converts an object to plain Java values, keeping the key order: Boolean, Long or BigDecimal, String, null, and
     * lists and maps of these.
     */
    public static Map<String, @Nullable Object> toMap(JsonObject object) {
        Map<String, @Nullable Object> result = new LinkedHashMap<>();
        object.forEach((name, value) -> result.put(name, toPlain(value)));
        return result;
    }

    /** Writes plain Java values, like those of {@link #toMap}, as a JSON array. */
    public static String writeArray(List<?> values) {
        return TypedJson.JSON.createArrayBuilder(values).build().toString();
    }

    /** Writes plain Java values, like those of {@link #toMap}, as a JSON object. */
    public static String writeObject(Map<String, ? extends @Nullable Object> values) {
        return TypedJson.JSON.createObjectBuilder(values).build().toString();
    }

    public static BrokerException unreadable(String source, @Nullable String reason) {
        return BrokerException.refused(
                ErrorCode.PARSE_ERROR, source, String.valueOf(reason), "one JSON object in UTF-8");
    }

    /** Parses an object that the broker wrote itself, in one pass. Failures are the parser's own exceptions. */
    public static JsonObject parseTrusted(String text) {
        try (JsonReader reader = READERS.createReader(new StringReader(text))) {
            return reader.readObject();
        }
    }

    private static @Nullable Object toPlain(JsonValue value) {
        return switch (value.getValueType()) {
            case NULL -> null;
            case TRUE -> true;
            case FALSE -> false;
            case STRING -> ((JsonString) value).getString();
            case NUMBER -> toNumber((JsonNumber) value);
            case OBJECT -> toMap(value.asJsonObject());
            case ARRAY -> toList(value.asJsonArray());
        };
    }

    private static List<@Nullable Object> toList(List<JsonValue> values) {
        List<@Nullable Object> result = new ArrayList<>(values.size());
        values.forEach(value -> result.add(toPlain(value)));
        return result;
    }

    private static Number toNumber(JsonNumber number) {
        BigDecimal value = new BigDecimal(number.toString());
        try {
            return value.longValueExact();
        } catch (ArithmeticException notWhole) {
            return value;
        }
    }
}
