package io.reprise.broker.model.json;

import io.reprise.broker.model.error.BrokerException;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonBuilderFactory;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import jakarta.json.stream.JsonParserFactory;
import jakarta.json.stream.JsonParsingException;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Parses one JSON object step by step, by the rules of {@link StrictJson}, so that the caller can stop early and need not hold a tree of
 * the whole input. Malformed input is a {@code PARSE_ERROR}. Not thread-safe.
 */
public final class JsonCursor implements AutoCloseable {
    /** The estimated heap of a parsed value with its name and map entry, without their characters. An object or array takes twice that. */
    static final int VALUE_BYTES = 128;

    private static final byte[] BYTE_ORDER_MARK = "\uFEFF".getBytes(StandardCharsets.UTF_8);

    /** Objects and arrays within each other. Reading and writing a value are recursive, and overflow the stack at Parsson's default. */
    private static final int MAX_DEPTH = 200;

    /** Parsson's setting is the first depth that it refuses. */
    private static final JsonParserFactory PARSERS = Json.createParserFactory(
            Map.of(StrictJson.SIZE_LIMIT, Integer.MAX_VALUE, "org.eclipse.parsson.maxDepth", MAX_DEPTH + 1));

    /** Parsson's builders do not take the standard key strategy. */
    private static final JsonBuilderFactory BUILDERS =
            Json.createBuilderFactory(Map.of("org.eclipse.parsson.rejectDuplicateKeys", true));

    private final JsonParser parser;
    private final String source;
    private final IntConsumer heapBytes;
    private final Set<String> fields = new HashSet<>();

    /**
     * @param source names the input in errors
     * @param heapBytes is told the heap that each value will take, which can be many times its text. It may throw a
     *     {@code BrokerException} to end the parsing
     */
    public JsonCursor(byte[] utf8, String source, IntConsumer heapBytes) {
        this.source = source;
        this.heapBytes = heapBytes;
        int start = startOf(utf8);
        if (isBlank(utf8, start)) {
            throw StrictJson.unreadable(source, "it is empty");
        }
        parser = openParser(utf8, start);
        if (parse(parser::next) != Event.START_OBJECT) {
            throw StrictJson.unreadable(source, "it does not begin with {");
        }
    }

    /** Opens a parser without a size limit, which fails on bytes that are not UTF-8. */
    public static JsonParser openParser(byte[] utf8, int start) {
        return PARSERS.createParser(new InputStreamReader(
                new ByteArrayInputStream(utf8, start, utf8.length - start), StandardCharsets.UTF_8.newDecoder()));
    }

    /** A parser may ignore a byte order mark [RFC 8259 §8.1]. */
    private static int startOf(byte[] utf8) {
        int length = BYTE_ORDER_MARK.length;
        return utf8.length >= length && Arrays.equals(utf8, 0, length, BYTE_ORDER_MARK, 0, length) ? length : 0;
    }

    private static boolean isBlank(byte[] utf8, int start) {
        for (int i = start; i < utf8.length; i++) {
            if (!Character.isWhitespace(utf8[i])) {
                return false;
            }
        }
        return true;
    }

    /** Reads the whole object. No other method may have been called. */
    JsonObject readObject() {
        return parse(() -> {
            JsonObject object = object();
            requireEnd();
            return object;
        });
    }

    /** Returns the name of the object's next field, or null at the end of the input. The previous field must have been read. */
    public @Nullable String nextField() {
        if (parse(parser::next) == Event.END_OBJECT) {
            parse(this::requireEnd);
            return null;
        }
        String name = parser.getString();
        if (!fields.add(name)) {
            throw StrictJson.unreadable(source, "Duplicate key '" + name + "' is not allowed");
        }
        return name;
    }

    /** Enters the current field's array. Returns false if its value is not one; the cursor is then of no further use. */
    public boolean enterArray() {
        return parse(parser::next) == Event.START_ARRAY;
    }

    /** Returns the next item of the array that was entered, or null at its end. */
    public @Nullable JsonValue nextItem() {
        Event event = parse(parser::next);
        return event == Event.END_ARRAY ? null : parse(() -> value(event));
    }

    /** The parser limits the depth of the recursion. */
    private JsonValue value(Event event) {
        boolean isNested = event == Event.START_OBJECT || event == Event.START_ARRAY;
        heapBytes.accept(isNested ? 2 * VALUE_BYTES : VALUE_BYTES);
        return switch (event) {
            case START_OBJECT -> object();
            case START_ARRAY -> array();
            default -> parser.getValue();
        };
    }

    private JsonObject object() {
        JsonObjectBuilder object = BUILDERS.createObjectBuilder();
        while (parser.next() != Event.END_OBJECT) {
            object.add(parser.getString(), value(parser.next()));
        }
        return object.build();
    }

    private JsonValue array() {
        JsonArrayBuilder array = BUILDERS.createArrayBuilder();
        for (Event event = parser.next(); event != Event.END_ARRAY; event = parser.next()) {
            array.add(value(event));
        }
        return array.build();
    }

    /** The parser throws if anything follows the object. */
    private boolean requireEnd() {
        while (parser.hasNext()) {
            parser.next();
        }
        return true;
    }

    private <T> T parse(Supplier<T> step) {
        try {
            return step.get();
        } catch (BrokerException refusal) {
            throw refusal;
        } catch (JsonParsingException malformed) {
            throw StrictJson.unreadable(source, StrictJson.describe(String.valueOf(malformed.getMessage())));
        } catch (RuntimeException malformed) { // The parser throws a plain RuntimeException if the nesting is too deep.
            throw StrictJson.unreadable(
                    source,
                    malformed.getCause() instanceof CharacterCodingException
                            ? "it is not UTF-8"
                            : String.valueOf(malformed.getMessage())
                                    .replaceFirst(
                                            "^Input is too deeply nested.*",
                                            "it is nested more than " + MAX_DEPTH + " deep"));
        }
    }

    @Override
    public void close() {
        parser.close();
    }
}
