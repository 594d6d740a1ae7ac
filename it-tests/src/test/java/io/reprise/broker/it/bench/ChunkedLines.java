package io.reprise.broker.it.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** Decodes a chunked HTTP response (RFC 9112 §7.1) into the lines of its ASCII body. Not thread-safe. */
final class ChunkedLines {
    private enum State {
        STATUS,
        HEADER,
        CHUNK_SIZE,
        CHUNK,
        CHUNK_END
    }

    private final StringBuilder framing = new StringBuilder();
    private final StringBuilder line = new StringBuilder();
    private State state = State.STATUS;
    private int remainingChunkBytes;

    /**
     * Consumes all of the bytes.
     *
     * @param lines receives each completed line, without its terminator
     * @throws IOException if the status is not 200, or the last chunk has arrived
     */
    void accept(ByteBuffer bytes, Consumer<String> lines) throws IOException {
        while (bytes.hasRemaining()) {
            char next = (char) (bytes.get() & 0xff);
            if (state != State.CHUNK) {
                acceptFraming(next);
                continue;
            }
            if (next == '\n') {
                lines.accept(takeText(line));
            } else {
                line.append(next);
            }
            if (--remainingChunkBytes == 0) {
                state = State.CHUNK_END;
            }
        }
    }

    private void acceptFraming(char next) throws IOException {
        if (next == '\n') {
            state = nextState(takeText(framing).strip());
        } else {
            framing.append(next);
        }
    }

    private State nextState(String text) throws IOException {
        return switch (state) {
            case STATUS -> checkStatus(text);
            case HEADER -> text.isEmpty() ? State.CHUNK_SIZE : State.HEADER;
            case CHUNK_SIZE -> beginChunk(text);
            case CHUNK, CHUNK_END -> State.CHUNK_SIZE;
        };
    }

    private static State checkStatus(String status) throws IOException {
        if (!status.startsWith("HTTP/1.1 200")) {
            throw new IOException("answered " + status);
        }
        return State.HEADER;
    }

    private State beginChunk(String sizeInHex) throws IOException {
        remainingChunkBytes = Integer.parseInt(sizeInHex, 16);
        if (remainingChunkBytes == 0) {
            throw new IOException("the response was over");
        }
        return State.CHUNK;
    }

    private static String takeText(StringBuilder collected) {
        String text = collected.toString();
        collected.setLength(0);
        return text;
    }
}
