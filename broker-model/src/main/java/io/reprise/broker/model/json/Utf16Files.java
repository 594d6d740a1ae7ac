package io.reprise.broker.model.json;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Converts the JSON files that PowerShell and some editors save as UTF-16. Stateless. */
public final class Utf16Files {
    private Utf16Files() {}

    /** Returns other content unchanged. JSON starts with an ASCII character, so the byte order shows even without a mark. */
    public static byte[] toUtf8(byte[] content, String source) {
        int start = content.length < 2 ? 0 : ByteBuffer.wrap(content).getChar();
        boolean bigEndian = start == 0xFEFF || (start >> 8) == 0;
        boolean littleEndian = start == 0xFFFE || (start & 0xFF) == 0;
        if (bigEndian == littleEndian) {
            return content;
        }
        try {
            return (bigEndian ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE)
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content))
                    .toString()
                    .getBytes(StandardCharsets.UTF_8);
        } catch (CharacterCodingException invalid) {
            throw new BrokerException(ErrorCode.PARSE_ERROR, source + " is neither UTF-8 nor valid UTF-16", invalid);
        }
    }
}
