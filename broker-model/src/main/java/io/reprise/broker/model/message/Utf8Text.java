package io.reprise.broker.model.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Strict UTF-8 coding, which rejects input for which the JDK would substitute a replacement character. */
public final class Utf8Text {
    private static final char REPLACEMENT = '\uFFFD';

    private Utf8Text() {}

    /** Throws {@code INVALID_PARAMETER} for an unpaired surrogate, which would be stored as another character. */
    public static byte[] encode(String text) {
        int half = MessageText.nextUnpaired(text, 0);
        if (half >= 0) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "text of " + text.length() + " characters",
                    "unpaired surrogate at index " + half,
                    "text that UTF-8 can encode");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Throws {@link MalformedWireException} if the bytes are not valid UTF-8. */
    static String decode(byte[] bytes, int offset, int length) {
        String text = new String(bytes, offset, length, StandardCharsets.UTF_8);
        if (text.indexOf(REPLACEMENT) >= 0) {
            byte[] reencoded = text.getBytes(StandardCharsets.UTF_8);
            if (!Arrays.equals(reencoded, 0, reencoded.length, bytes, offset, offset + length)) {
                throw new MalformedWireException("text at " + offset + " is not UTF-8");
            }
        }
        return text;
    }

    /** Returns the text, or empty if the bytes are not valid UTF-8. */
    public static Optional<String> tryDecode(byte[] bytes) {
        try {
            return Optional.of(decode(bytes, 0, bytes.length));
        } catch (MalformedWireException notUtf8) {
            return Optional.empty();
        }
    }
}
