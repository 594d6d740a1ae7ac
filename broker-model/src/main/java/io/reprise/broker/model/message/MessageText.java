package io.reprise.broker.model.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * Codes the text of a message, which may have half of a surrogate pair, as {@code substring} leaves it. The encoding is WTF-8: UTF-8, with
 * three bytes for an unpaired surrogate as for its neighbours. See {@link WellFormedMessages} for readers that need UTF-8.
 */
public final class MessageText {
    private static final char REPLACEMENT = '\uFFFD';
    private static final int SURROGATE_BYTES = 3;

    private MessageText() {}

    public static byte[] encode(String text) {
        int half = nextUnpaired(text, 0);
        if (half < 0) {
            return text.getBytes(UTF_8);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream(text.length() + SURROGATE_BYTES);
        int from = 0;
        for (; half >= 0; half = nextUnpaired(text, from)) {
            out.writeBytes(text.substring(from, half).getBytes(UTF_8));
            out.write(0xED);
            out.write(0x80 | ((text.charAt(half) >> 6) & 0x3F));
            out.write(0x80 | (text.charAt(half) & 0x3F));
            from = half + 1;
        }
        out.writeBytes(text.substring(from).getBytes(UTF_8));
        return out.toByteArray();
    }

    /** Returns the text of a body. Malformed bytes become U+FFFD. */
    public static String decode(byte[] bytes) {
        return decode(bytes, 0, bytes.length);
    }

    /** Throws {@link MalformedWireException} unless {@link #encode} could have returned the bytes. */
    static String decodeStrictly(byte[] bytes, int offset, int length) {
        String text = new String(bytes, offset, length, UTF_8);
        if (text.indexOf(REPLACEMENT) < 0) {
            return text;
        }
        text = decode(bytes, offset, length);
        byte[] reencoded = encode(text);
        if (!Arrays.equals(reencoded, 0, reencoded.length, bytes, offset, offset + length)) {
            throw new MalformedWireException("text at " + offset + " is not UTF-8");
        }
        return text;
    }

    private static String decode(byte[] bytes, int offset, int length) {
        String plain = new String(bytes, offset, length, UTF_8);
        if (plain.indexOf(REPLACEMENT) < 0) {
            return plain;
        }
        StringBuilder text = new StringBuilder(plain.length());
        int end = offset + length;
        int from = offset;
        for (int half = nextSurrogate(bytes, from, end); half >= 0; half = nextSurrogate(bytes, from, end)) {
            text.append(new String(bytes, from, half - from, UTF_8))
                    .append((char) (0xD000 | ((bytes[half + 1] & 0x3F) << 6) | (bytes[half + 2] & 0x3F)));
            from = half + SURROGATE_BYTES;
        }
        return text.append(new String(bytes, from, end - from, UTF_8)).toString();
    }

    public static boolean isWellFormed(String text) {
        return nextUnpaired(text, 0) < 0;
    }

    /** Replaces each unpaired surrogate with U+FFFD. */
    public static String toWellFormed(String text) {
        return replaceUnpaired(text, half -> String.valueOf(REPLACEMENT));
    }

    /** Encodes a JSON document in UTF-8 without loss, by escaping each unpaired surrogate [RFC 8259 §7]. */
    public static byte[] encodeJson(String json) {
        return replaceUnpaired(json, half -> "\\u" + Integer.toHexString(half)).getBytes(UTF_8);
    }

    private static String replaceUnpaired(String text, IntFunction<String> replacement) {
        int half = nextUnpaired(text, 0);
        if (half < 0) {
            return text;
        }
        StringBuilder out = new StringBuilder(text.length());
        int from = 0;
        for (; half >= 0; half = nextUnpaired(text, from)) {
            out.append(text, from, half).append(replacement.apply(text.charAt(half)));
            from = half + 1;
        }
        return out.append(text, from, text.length()).toString();
    }

    /** Returns the index of the next unpaired surrogate, or -1. */
    static int nextUnpaired(String text, int from) {
        for (int i = from; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                if (Character.isBmpCodePoint(text.codePointAt(i))) {
                    return i;
                }
                i++;
            }
        }
        return -1;
    }

    /** Returns the index of the next encoded surrogate, or -1. */
    static int nextSurrogate(byte[] bytes, int from, int end) {
        for (int i = from; i <= end - SURROGATE_BYTES; i++) {
            if (bytes[i] == (byte) 0xED && (bytes[i + 1] & 0xE0) == 0xA0 && (bytes[i + 2] & 0xC0) == 0x80) {
                return i;
            }
        }
        return -1;
    }
}
