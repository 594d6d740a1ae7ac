package io.reprise.broker.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.List;

/** Decodes a file that a user may have edited: UTF-8, or UTF-16 with a byte order mark. The mark is no part of the text. */
public final class TextFile {
    private TextFile() {}

    public static String decode(String fileName, byte[] content) {
        boolean utf16 = content.length > 1
                && List.of((short) 0xFEFF, (short) 0xFFFE)
                        .contains(ByteBuffer.wrap(content).getShort());
        try {
            return (utf16 ? UTF_16 : UTF_8)
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content))
                    .toString()
                    .replaceFirst("^\uFEFF", "");
        } catch (CharacterCodingException invalid) {
            throw ExitCode.USAGE.failure(fileName + " is not valid text. Save it as UTF-8.");
        }
    }
}
