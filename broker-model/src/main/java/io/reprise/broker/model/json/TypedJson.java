package io.reprise.broker.model.json;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts the Jakarta Messaging value types to JSON and back without loss. Strings, booleans, null and integers are
 * plain JSON. Any other value names its type and is text, as in {@code {"long":"5"}}, because many JSON tools round numbers.
 */
final class TypedJson {
    /** The static methods of {@code Json} search for the provider at every call. */
    static final JsonProvider JSON = JsonProvider.provider();

    private static final String TYPES = "byte, short, int, long, float, double, char or bytes";
    private static final String DECIMAL = "NaN|-?Infinity|-?\\d+(\\.\\d+)?([eE][-+]?\\d+)?";

    private TypedJson() {}

    static JsonObject writeMap(Map<String, ? extends @Nullable Object> values) {
        JsonObjectBuilder json = JSON.createObjectBuilder();
        values.forEach((name, value) -> json.add(name, write(value)));
        return json.build();
    }

    static JsonValue write(@Nullable Object value) {
        if (value == null) {
            return JsonValue.NULL;
        } else if (value instanceof Boolean flag) {
            return flag ? JsonValue.TRUE : JsonValue.FALSE;
        } else if (value instanceof String text) {
            return JSON.createValue(text);
        } else if (value instanceof Integer number) {
            return JSON.createValue(number.intValue());
        } else if (value instanceof byte[] bytes) {
            return named("bytes", Base64.getEncoder().encodeToString(bytes));
        } else if (value instanceof Character character) {
            // UTF-8 cannot encode half of a surrogate pair.
            return named("char", Character.isSurrogate(character) ? "U+%04X".formatted((int) character) : "" + value);
        }
        return named(value.getClass().getSimpleName().toLowerCase(Locale.ROOT), value.toString());
    }

    private static JsonObject named(String type, String value) {
        return JSON.createObjectBuilder().add(type, value).build();
    }

    static Map<String, @Nullable Object> readMap(String field, JsonObject json) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        json.forEach((name, value) -> values.put(name, read(field + "." + name, value)));
        return values;
    }

    /** A plain number is an int if it fits, a long if it is any other integer, and otherwise a double. */
    static @Nullable Object read(String field, JsonValue json) {
        return switch (json.getValueType()) {
            case NULL -> null;
            case TRUE -> Boolean.TRUE;
            case FALSE -> Boolean.FALSE;
            case STRING -> ((JsonString) json).getString();
            case NUMBER -> readNumber(field, (JsonNumber) json);
            case OBJECT -> readNamed(field, json.asJsonObject());
            case ARRAY -> throw invalid(field, "an array", "a string, boolean, number or {\"<type>\": value}");
        };
    }

    private static Object readNumber(String field, JsonNumber json) {
        if (!json.isIntegral()) {
            return parse(field, "double", json.toString());
        }
        Long number = (Long) parse(field, "long", json.toString());
        return number == number.intValue() ? (Object) number.intValue() : (Object) number;
    }

    private static Object readNamed(String field, JsonObject json) {
        if (json.size() != 1) {
            throw invalid(field, "an object with " + json.size() + " fields", "one of " + TYPES + ", with the value");
        }
        Map.Entry<String, JsonValue> named = json.entrySet().iterator().next();
        return parse(
                field,
                named.getKey(),
                named.getValue() instanceof JsonString text
                        ? text.getString()
                        : named.getValue().toString());
    }

    private static Object parse(String field, String type, String text) {
        try {
            return switch (type) {
                case "byte" -> Byte.valueOf(text);
                case "short" -> Short.valueOf(text);
                case "int" -> Integer.valueOf(text);
                case "long" -> Long.valueOf(text);
                case "float" -> requireDecimal(text, Float.valueOf(text));
                case "double" -> requireDecimal(text, Double.valueOf(text));
                case "char" -> parseCharacter(text);
                case "bytes" -> base64(field, text);
                default -> throw invalid(field, "the type '" + type + "'", TYPES);
            };
        } catch (NumberFormatException malformed) {
            throw invalid(field, "'" + text + "'", "a value of the type " + type);
        }
    }

    /** Java's parser also accepts suffixes and hexadecimal, and turns an overflow into infinity. */
    private static Number requireDecimal(String text, Number parsed) {
        if (!text.matches(DECIMAL) || Double.isInfinite(parsed.doubleValue()) != text.endsWith("Infinity")) {
            throw new NumberFormatException(text);
        }
        return parsed;
    }

    private static Character parseCharacter(String text) {
        if (text.matches("U\\+\\p{XDigit}{4}")) {
            return (char) Integer.parseInt(text.substring(2), 16);
        }
        if (text.length() != 1) {
            throw new NumberFormatException(text);
        }
        return text.charAt(0);
    }

    static byte[] base64(String field, String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException malformed) {
            throw invalid(field, String.valueOf(malformed.getMessage()), "Base64");
        }
    }

    static String text(String field, JsonValue json) {
        if (json instanceof JsonString text) {
            return text.getString();
        }
        throw invalid(field, typeOf(json), "a string");
    }

    static JsonObject object(String field, JsonValue json) {
        if (json instanceof JsonObject object) {
            return object;
        }
        throw invalid(field, typeOf(json), "an object");
    }

    static boolean flag(String field, JsonValue json) {
        return switch (json.getValueType()) {
            case TRUE -> true;
            case FALSE -> false;
            default -> throw invalid(field, typeOf(json), "true or false");
        };
    }

    static long number(String field, JsonValue json, long min, long max) {
        if (!(json instanceof JsonNumber number)) {
            throw invalid(field, typeOf(json), "a number");
        }
        try {
            long value = number.bigDecimalValue().longValueExact();
            if (value >= min && value <= max) {
                return value;
            }
        } catch (ArithmeticException notALong) {
            // Reported like any other value outside the range.
        }
        throw invalid(field, json.toString(), "an integer from " + min + " to " + max);
    }

    /** Errors name a wrong value's type and not the value, which may be a payload. */
    static String typeOf(JsonValue json) {
        return "JSON " + json.getValueType().name().toLowerCase(Locale.ROOT);
    }

    static BrokerException invalid(String field, String actual, String allowed) {
        return BrokerException.refused(ErrorCode.INVALID_PARAMETER, "field " + field, actual, allowed);
    }
}
