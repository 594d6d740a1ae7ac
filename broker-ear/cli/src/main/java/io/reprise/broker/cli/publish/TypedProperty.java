package io.reprise.broker.cli.publish;

import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Terminal;
import java.util.Locale;

/** A message property from {@code NAME=VALUE} or {@code NAME:TYPE=VALUE}. */
record TypedProperty(String name, Object value) {
    static final String TYPES = "string, boolean, byte, short, int, long, float or double";

    static TypedProperty parse(String key, String text) {
        String[] parts = key.split(":", 2);
        String name = parts[0];
        if (!name.matches("[\\w.$-]+") || !Terminal.escape(text).strip().equals(text)) {
            throw ExitCode.USAGE.failure(
                    "Property '" + name
                            + "' is invalid. A name may contain A-Z, a-z, 0-9 and _.$-, and a value no control characters or surrounding spaces.");
        }
        String type = parts.length == 1 ? "string" : parts[1].toLowerCase(Locale.ROOT);
        try {
            return switch (type) {
                case "string" -> new TypedProperty(name, text);
                case "boolean", "bool" -> new TypedProperty(name, flag(text));
                case "byte", "int8" -> new TypedProperty(name, Byte.valueOf(text));
                case "short", "int16" -> new TypedProperty(name, Short.valueOf(text));
                case "int", "integer", "int32" -> new TypedProperty(name, Integer.valueOf(text));
                case "long", "int64" -> new TypedProperty(name, Long.valueOf(text));
                case "float" -> new TypedProperty(name, finite(Float.valueOf(text)));
                case "double" -> new TypedProperty(name, finite(Double.valueOf(text)));
                default ->
                    throw ExitCode.USAGE.failure(
                            "Property '" + name + "' has the unknown type '" + type + "'. Use " + TYPES + ".");
            };
        } catch (IllegalArgumentException invalid) {
            throw ExitCode.USAGE.failure("Property '" + name + "': '" + text + "' is not a valid " + type + ".");
        }
    }

    private static boolean flag(String text) {
        if (!text.matches("(?i)true|false")) {
            throw new IllegalArgumentException(text);
        }
        return Boolean.parseBoolean(text);
    }

    private static Number finite(Number number) {
        if (!Double.isFinite(number.doubleValue())) {
            throw new IllegalArgumentException(number.toString());
        }
        return number;
    }
}
