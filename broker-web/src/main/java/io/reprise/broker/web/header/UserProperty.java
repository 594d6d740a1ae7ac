package io.reprise.broker.web.header;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.json.MessageDocument;
import io.reprise.broker.model.json.StrictJson;
import io.reprise.broker.web.request.Problems;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A user property from a header {@code Solace-User-Property-<name>: <value>[; type=<type>]}. Java has no unsigned
 * types, so those become the next larger signed type. Names that start with {@code JMS} are reserved by Jakarta
 * Messaging [JMS 3.1 §3.5.1].
 *
 * @param value a value of one of the message property types
 */
public record UserProperty(String name, Object value) {
    private static final Pattern TYPED = Pattern.compile("(.*?)\\s*;\\s*type=([A-Za-z0-9]+)\\s*", Pattern.DOTALL);
    private static final Set<String> SETTABLE_JMS_NAMES = Set.of("JMSXGroupID", "JMSXGroupSeq");
    private static final String TYPES =
            "string, bool, int8, int16, int32, int64, uint8, uint16, uint32, uint64, float, double, wchar";

    /** Parses a property. If it is invalid, adds an error to {@code problems} and returns empty. */
    static Optional<UserProperty> read(String sentName, String headerValue, Problems problems) {
        Matcher typed = TYPED.matcher(headerValue);
        boolean hasType = typed.matches();
        String text = hasType ? typed.group(1) : headerValue;
        String type = hasType ? typed.group(2).toLowerCase(Locale.ROOT) : "string";
        return name(sentName, problems)
                .flatMap(name ->
                        value(describe(name), text, type, problems).map(value -> new UserProperty(name, value)));
    }

    /** Parses a header whose value is a JSON object of properties, and adds any errors to {@code problems}. */
    static List<UserProperty> readAll(String header, String json, Problems problems) {
        String source = "header " + header;
        List<UserProperty> all = new ArrayList<>();
        problems.check(() -> MessageDocument.readProperties(source, StrictJson.parse(json, source))
                .forEach((sentName, value) ->
                        name(sentName, problems).ifPresent(name -> all.add(new UserProperty(name, value)))));
        return all;
    }

    static String describe(String name) {
        return "user property '" + name + "'";
    }

    private static Optional<String> name(String sentName, Problems problems) {
        // HTTP/2 lower-cases header names.
        String name = switch (sentName) {
            case "jmsxgroupid" -> "JMSXGroupID";
            case "jmsxgroupseq" -> "JMSXGroupSeq";
            case "_amq_dupl_id", "_amq_lvq_name", "_amq_sched_delivery", "_amq_group_id" ->
                sentName.toUpperCase(Locale.ROOT);
            default -> sentName;
        };
        if (name.isEmpty()) {
            problems.addInvalid("user property", "no name", "Solace-User-Property- and a name");
            return Optional.empty();
        }
        if (isReserved(name)) {
            problems.addInvalid(
                    describe(name),
                    "a name reserved by Jakarta Messaging",
                    String.join(", ", SETTABLE_JMS_NAMES) + " and names that don't start with JMS");
            return Optional.empty();
        }
        return Optional.of(name);
    }

    public static boolean isReserved(String name) {
        return name.startsWith("JMS") && !SETTABLE_JMS_NAMES.contains(name);
    }

    private static Optional<Object> value(String description, String text, String type, Problems problems) {
        if (type.equals("null") || type.equals("bytearray")) {
            problems.add(
                    ErrorCode.NOT_SUPPORTED,
                    description + " of type " + type + " is not supported in this version; allowed: " + TYPES);
            return Optional.empty();
        }
        if (allowedValues(type) == null) {
            problems.addInvalid(description, "type '" + type + "'", TYPES);
            return Optional.empty();
        }
        Object value = parse(text, type);
        if (value == null) {
            problems.addInvalid(description, "'" + text + "'", String.valueOf(allowedValues(type)));
        }
        return Optional.ofNullable(value);
    }

    /** Returns the parsed value, or null if the text is not valid for the type. */
    private static @Nullable Object parse(String text, String type) {
        try {
            return switch (type) {
                case "string" -> text;
                case "bool" -> text.equals("true") ? Boolean.TRUE : text.equals("false") ? Boolean.FALSE : null;
                case "int8" -> Byte.valueOf(text);
                case "int16" -> Short.valueOf(text);
                case "int32" -> Integer.valueOf(text);
                case "int64" -> Long.valueOf(text);
                case "uint8" -> unsigned(text, 8).shortValueExact();
                case "uint16" -> unsigned(text, 16).intValueExact();
                case "uint32" -> unsigned(text, 32).longValueExact();
                case "uint64" -> unsigned(text, 64).longValueExact();
                case "float" -> Float.valueOf(text);
                case "double" -> Double.valueOf(text);
                default -> text.codePointCount(0, text.length()) == 1 ? text : null;
            };
        } catch (NumberFormatException | ArithmeticException invalid) {
            return null;
        }
    }

    private static BigInteger unsigned(String text, int bits) {
        BigInteger number = text.length() > 20 ? BigInteger.ONE.negate() : new BigInteger(text);
        if (number.signum() < 0 || number.bitLength() > bits) {
            throw new ArithmeticException("out of range");
        }
        return number;
    }

    private static @Nullable String allowedValues(String type) {
        return switch (type) {
            case "string" -> "text";
            case "bool" -> "true, false";
            case "int8" -> "-128–127";
            case "int16" -> "-32768–32767";
            case "int32" -> "-2147483648–2147483647";
            case "int64" -> Long.MIN_VALUE + "–" + Long.MAX_VALUE;
            case "uint8" -> "0–255";
            case "uint16" -> "0–65535";
            case "uint32" -> "0–4294967295";
            case "uint64" -> "0–" + Long.MAX_VALUE + " (larger ones have no type in Java)";
            case "float", "double" -> "a number";
            case "wchar" -> "one character";
            default -> null;
        };
    }
}
