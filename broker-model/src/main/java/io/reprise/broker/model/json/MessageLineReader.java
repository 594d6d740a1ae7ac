package io.reprise.broker.model.json;

import static io.reprise.broker.model.json.MessageLineWriter.BODY_PART;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.topic.TopicName;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a message file one message at a time; see docs/message-files.md. It holds one line in memory. Malformed content
 * throws a {@link BrokerException} that names the file and line. Not thread-safe.
 */
public final class MessageLineReader implements AutoCloseable {
    private final InputStream input;
    private final JsonLines lines;
    private final @Nullable TopicName destination;
    private InputStream unreadParts = InputStream.nullInputStream();

    /** @param source the file's name, for errors */
    public MessageLineReader(InputStream input, String source) {
        this(input, source, null);
    }

    /** @param destination replaces the destination of every message, which may then have none */
    public MessageLineReader(InputStream input, String source, @Nullable TopicName destination) {
        this.input = input;
        this.destination = destination;
        try {
            this.lines = new JsonLines(input, source);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Returns the next message, or null at the end. */
    public @Nullable MessageLine next() {
        try {
            unreadParts.transferTo(OutputStream.nullOutputStream());
            JsonObject document = lines.next();
            return document == null
                    ? null
                    : atLine(() ->
                            read(destination == null ? document : MessageDocument.redirect(document, destination)));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private MessageLine read(JsonObject document) {
        if (document.containsKey(BODY_PART)) {
            throw TypedJson.invalid(BODY_PART, "without its message", "after a message with bodyLength");
        }
        OptionalInt length = MessageDocument.declaredLength(document);
        if (length.isEmpty()) {
            Message message = requireStorable(MessageDocument.read(document));
            return new MessageLine(lines.number(), message, message.bodyLength(), null);
        }
        Message headers = requireStorable(MessageDocument.readHeaders(document));
        unreadParts = new Parts(length.getAsInt());
        return new MessageLine(lines.number(), headers, length.getAsInt(), unreadParts);
    }

    /** JSON can hold text that the broker cannot store. Refusing it here names its line, before anything is sent. */
    private static Message requireStorable(Message message) {
        MessageCodec.encode(message.withBody(new byte[0]));
        return message;
    }

    private <T> T atLine(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (BrokerException refusal) {
            throw new BrokerException(refusal.code(), lines.position() + ": " + refusal.getMessage());
        }
    }

    @Override
    public void close() {
        try {
            input.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The body in the lines that follow a message. */
    private final class Parts extends InputStream {
        private int missingBytes;
        private byte[] part = {};
        private int position;

        Parts(int length) {
            missingBytes = length;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            while (position == part.length && length > 0) {
                if (missingBytes == 0) {
                    return -1;
                }
                JsonObject line = lines.next();
                part = atLine(() -> decode(line == null ? null : line.get(BODY_PART)));
                missingBytes -= part.length;
                position = 0;
            }
            int count = Math.min(length, part.length - position);
            System.arraycopy(part, position, into, offset, count);
            position += count;
            return count;
        }

        private byte[] decode(@Nullable JsonValue text) {
            if (text == null) {
                throw new BrokerException(
                        ErrorCode.PARSE_ERROR, "the last " + missingBytes + " bytes of the body are missing");
            }
            byte[] bytes = TypedJson.base64(BODY_PART, TypedJson.text(BODY_PART, text));
            if (bytes.length > missingBytes) {
                throw TypedJson.invalid(BODY_PART, bytes.length + " bytes", "the remaining " + missingBytes);
            }
            return bytes;
        }
    }
}
