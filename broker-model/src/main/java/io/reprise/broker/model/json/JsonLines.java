package io.reprise.broker.model.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads one JSON object per line. Accepts any line end, blank lines, and UTF-8 or UTF-16 with a byte order mark. */
final class JsonLines {
    /** Enough for the largest body that the broker handles in one piece, in Base64. */
    private static final int MAX_LINE_CHARS = 48_000_000;

    /** White space, byte order marks, and the end-of-file character of Windows. */
    private static final Pattern BLANK = Pattern.compile("[\\s\\x1A\\uFEFF\\xEF\\xBB\\xBF]*+");

    private final Reader reader;
    private final boolean utf16;
    private final String source;
    private final char[] buffer = new char[8192];
    private int position;
    private int limit;
    private boolean afterCarriageReturn;
    private long number;

    JsonLines(InputStream input, String source) throws IOException {
        PushbackInputStream in = new PushbackInputStream(input, 2);
        byte[] start = in.readNBytes(2);
        in.unread(start);
        String mark = new String(start, ISO_8859_1);
        this.utf16 = mark.equals("\u00ff\u00fe") || mark.equals("\u00fe\u00ff");
        // ISO 8859-1 keeps the bytes, so that invalid UTF-8 is reported with its line.
        this.reader = utf16 ? new InputStreamReader(in, UTF_16.newDecoder()) : new InputStreamReader(in, ISO_8859_1);
        this.source = source;
    }

    /** Returns the next object, or null at the end. */
    @Nullable
    JsonObject next() throws IOException {
        for (String line = readLine(); line != null; line = readLine()) {
            if (line.indexOf('\0') >= 0) {
                throw StrictJson.unreadable(position(), "it is binary, or UTF-16 without a byte order mark");
            }
            if (!BLANK.matcher(line).matches()) {
                return parse(line.getBytes(utf16 ? UTF_8 : ISO_8859_1));
            }
        }
        return null;
    }

    private JsonObject parse(byte[] line) {
        try {
            return StrictJson.parse(line, position());
        } catch (BrokerException malformed) {
            String reason = String.valueOf(malformed.getMessage()).replace(" at line 1, column", " at column");
            throw new BrokerException(malformed.code(), reason + " per line");
        }
    }

    private @Nullable String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        number++;
        while (position < limit || fill()) {
            if (afterCarriageReturn && buffer[position] == '\n') {
                position++;
            }
            afterCarriageReturn = false;
            int start = position;
            while (position < limit && buffer[position] != '\n' && buffer[position] != '\r') {
                position++;
            }
            if (line.append(buffer, start, position - start).length() > MAX_LINE_CHARS) {
                throw BrokerException.refused(
                        ErrorCode.MESSAGE_TOO_BIG, position(), "too long", MAX_LINE_CHARS + " characters");
            }
            if (position < limit) {
                afterCarriageReturn = buffer[position++] == '\r';
                return line.toString();
            }
        }
        return line.isEmpty() ? null : line.toString();
    }

    private boolean fill() throws IOException {
        try {
            position = 0;
            limit = Math.max(0, reader.read(buffer));
            return limit > 0;
        } catch (CharacterCodingException malformed) {
            throw StrictJson.unreadable(source, "it starts like UTF-16, but is not");
        }
    }

    /** Returns the number of the line last read, starting at 1. */
    long number() {
        return number;
    }

    /** Names the line last read, for an error. */
    String position() {
        return source + ", line " + number;
    }
}
