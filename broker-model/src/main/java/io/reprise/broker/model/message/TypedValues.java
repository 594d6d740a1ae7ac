package io.reprise.broker.model.message;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the Jakarta Messaging value types [JMS 3.1 §3.5.4, §3.11.3]: null, Boolean, Byte, Short, Character, Integer,
 * Long, Float, Double, String and byte[]. Each value has a type tag, so that a property, map entry or stream item is
 * decoded with its original type.
 */
public final class TypedValues {
    private TypedValues() {}

    /** Writes a map's entries in iteration order. */
    public static void writeMap(WireWriter out, Map<String, ? extends @Nullable Object> values) {
        out.writeVarInt(values.size());
        values.forEach((name, value) -> write(out.writeText(name), value));
    }

    /** Reads the output of {@link #writeMap} into a mutable map that keeps the order. */
    public static Map<String, @Nullable Object> readMap(WireReader in) {
        int count = in.readCount();
        Map<String, @Nullable Object> result = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            result.put(in.readText(), read(in));
        }
        if (result.size() != count) {
            throw new MalformedWireException("map of " + count + " entries names " + result.size());
        }
        return result;
    }

    public static void writeList(WireWriter out, List<? extends @Nullable Object> values) {
        out.writeVarInt(values.size());
        values.forEach(value -> write(out, value));
    }

    public static List<@Nullable Object> readList(WireReader in) {
        int count = in.readCount();
        List<@Nullable Object> result = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            result.add(read(in));
        }
        return result;
    }

    /** Returns the size with which a value counts towards quotas. */
    public static int widthBytes(@Nullable Object value) {
        if (value instanceof String text) {
            return text.length();
        }
        if (value instanceof byte[] bytes) {
            return bytes.length;
        }
        if (value instanceof Long || value instanceof Double) {
            return 8;
        }
        return value == null ? 0 : 4;
    }

    private static void write(WireWriter out, @Nullable Object value) {
        if (value == null) {
            out.writeByte(0);
        } else if (value instanceof Boolean flag) {
            out.writeByte(flag ? 2 : 1);
        } else if (value instanceof Byte number) {
            out.writeByte(3).writeByte(number);
        } else if (value instanceof Short number) {
            out.writeByte(4).writeSigned(number);
        } else if (value instanceof Character character) {
            out.writeByte(5).writeVarInt(character);
        } else if (value instanceof Integer number) {
            out.writeByte(6).writeSigned(number);
        } else if (value instanceof Long number) {
            out.writeByte(7).writeSigned(number);
        } else if (value instanceof Float number) {
            out.writeByte(8).writeInt(Float.floatToRawIntBits(number));
        } else if (value instanceof Double number) {
            out.writeByte(9).writeLong(Double.doubleToRawLongBits(number));
        } else if (value instanceof String text) {
            out.writeByte(10).writeText(text);
        } else if (value instanceof byte[] bytes) {
            out.writeByte(11).writeBytes(bytes);
        } else {
            throw new IllegalArgumentException("value of " + value.getClass().getName()
                    + ", allowed: null, Boolean, Byte, Short, Character, Integer, Long, Float, Double, String, byte[]");
        }
    }

    /** Reads one value, such as an item of a list. */
    public static @Nullable Object read(WireReader in) {
        int tag = in.readByte();
        return switch (tag) {
            case 0 -> null;
            case 1 -> Boolean.FALSE;
            case 2 -> Boolean.TRUE;
            case 3 -> (byte) in.readByte();
            case 4 -> (short) requireInRange(Short.MIN_VALUE, Short.MAX_VALUE, in.readSigned());
            case 5 -> (char) requireInRange(Character.MIN_VALUE, Character.MAX_VALUE, in.readVarLong());
            case 6 -> (int) requireInRange(Integer.MIN_VALUE, Integer.MAX_VALUE, in.readSigned());
            case 7 -> in.readSigned();
            case 8 -> Float.intBitsToFloat(in.readInt());
            case 9 -> Double.longBitsToDouble(in.readLong());
            case 10 -> in.readText();
            case 11 -> in.readBytes();
            default -> throw new MalformedWireException("value tag " + tag + ", allowed 0-11");
        };
    }

    private static long requireInRange(long min, long max, long number) {
        if (number < min || number > max) {
            throw new MalformedWireException("number " + number + ", allowed " + min + " to " + max);
        }
        return number;
    }
}
