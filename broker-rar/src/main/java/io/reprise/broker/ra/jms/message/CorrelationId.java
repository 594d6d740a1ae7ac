package io.reprise.broker.ra.jms.message;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the text and byte forms of a correlation id [JMS 3.1 §3.4.5]. The id is stored as text: bytes as
 * {@code ID:REPRISE_BINARY:} and hex digits. The byte form of any other text is its UTF-8 encoding.
 */
public final class CorrelationId {
    private static final String BINARY_PREFIX = "ID:REPRISE_BINARY:";

    private CorrelationId() {}

    public static @Nullable String ofBytes(byte @Nullable [] bytes) {
        return bytes == null ? null : BINARY_PREFIX + HexFormat.of().formatHex(bytes);
    }

    /** Whether the id was set as bytes. */
    public static boolean isBinary(String text) {
        return text.startsWith(BINARY_PREFIX) && text.equals(ofBytes(toBytes(text)));
    }

    public static byte @Nullable [] toBytes(@Nullable String text) {
        if (text == null) {
            return null;
        }
        if (text.startsWith(BINARY_PREFIX)) {
            try {
                return HexFormat.of().parseHex(text, BINARY_PREFIX.length(), text.length());
            } catch (IllegalArgumentException notHex) {
                return text.getBytes(StandardCharsets.UTF_8);
            }
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
