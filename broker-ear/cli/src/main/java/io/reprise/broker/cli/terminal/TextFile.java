package io.reprise.broker.cli.terminal;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/** Decodes a file that a user may have edited: UTF-8, or UTF-16 with a byte order mark. The mark is no part of the text. */
public final class TextFile {
    private TextFile() {}

    public static String decode(String fileName, byte[] content) {
        try (BOMInputStream in = BOMInputStream.builder()
                .setByteArray(content)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get()) {
            // Unlike a reader, a new decoder refuses malformed bytes.
            return Charset.forName(requireNonNullElse(in.getBOMCharsetName(), "UTF-8"))
                    .newDecoder()
                    .decode(ByteBuffer.wrap(in.readAllBytes()))
                    .toString();
        } catch (IOException invalid) {
            throw ExitCode.USAGE.failure(fileName + " is not valid text. Save it as UTF-8.");
        }
    }
}
