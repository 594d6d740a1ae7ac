package io.reprise.broker.cli.publish;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.reprise.broker.cli.terminal.ExitCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import org.jspecify.annotations.Nullable;

/** Splits a stream into lines without decoding them, so that the broker can validate each in its declared charset. */
final class InputLines {
    private static final String UTF_8_MARK = "\u00ef\u00bb\u00bf";
    private static final int LOOK_AHEAD = 64 * 1024;

    private final BufferedReader reader;
    private long number;

    InputLines(InputStream input) {
        // ISO 8859-1 maps each byte to one character and back.
        reader = new BufferedReader(new InputStreamReader(input, ISO_8859_1));
    }

    /** Returns the next non-empty line without its terminator, or null at the end. */
    byte @Nullable [] next() {
        try {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                number++;
                if (line.contains("\0")) {
                    throw ExitCode.USAGE.failure("The input is binary or UTF-16. Convert it to UTF-8, or use --file.");
                }
                String content =
                        number == 1 && line.startsWith(UTF_8_MARK) ? line.substring(UTF_8_MARK.length()) : line;
                if (!content.isEmpty()) {
                    return content.getBytes(ISO_8859_1);
                }
            }
            return null;
        } catch (IOException failure) {
            throw ExitCode.FAILED.failure("Cannot read standard input: " + failure.getMessage());
        }
    }

    /**
     * Returns whether a further non-empty line has arrived in full, so that {@link #next} will not wait. It looks at most
     * 64 KiB ahead.
     */
    boolean hasWaitingLine() {
        try {
            reader.mark(LOOK_AHEAD + 1);
            boolean content = false;
            boolean complete = false;
            for (int seen = 0; seen < LOOK_AHEAD && !complete && reader.ready(); seen++) {
                int next = reader.read();
                complete = content && (next == '\n' || next == '\r');
                content = next != '\n' && next != '\r';
            }
            reader.reset();
            return complete;
        } catch (IOException failure) {
            return false; // The next read reports it.
        }
    }

    /** Returns the number of the line last read, starting at 1. */
    long number() {
        return number;
    }
}
