package io.reprise.broker.web.request;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Decodes header values. The server exposes their bytes as ISO 8859-1, but clients send UTF-8 [RFC 9110 §5.5].
 * Stateless.
 */
public final class HeaderText {
    private HeaderText() {}

    /**
     * Returns the decoded text. If the bytes are not valid UTF-8, adds an error to {@code problems} and returns empty.
     */
    public static Optional<String> decode(String name, String asLatin1, Problems problems) {
        byte[] bytes = asLatin1.getBytes(StandardCharsets.ISO_8859_1);
        try {
            return Optional.of(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString());
        } catch (CharacterCodingException otherEncoding) {
            problems.addInvalid("header " + name, "bytes that are not UTF-8", "UTF-8");
            return Optional.empty();
        }
    }
}
