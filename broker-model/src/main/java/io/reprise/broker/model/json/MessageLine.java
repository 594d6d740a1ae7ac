package io.reprise.broker.model.json;

import static io.reprise.broker.model.json.MessageDocument.BODY_LENGTH;
import static io.reprise.broker.model.json.TypedJson.JSON;

import io.reprise.broker.model.message.Message;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * One message of a file. If its body is in parts, the body can be read once, and only until the next message is read.
 * Not thread-safe.
 */
public final class MessageLine {
    private final long number;
    private final Message message;
    private final int bodyLength;
    private final @Nullable InputStream parts;

    MessageLine(long number, Message message, int bodyLength, @Nullable InputStream parts) {
        this.number = number;
        this.message = message;
        this.bodyLength = bodyLength;
        this.parts = parts;
    }

    /** Returns the number of the message's first line, starting at 1. */
    public long number() {
        return number;
    }

    /** Returns the message, which lacks its body if that {@linkplain #hasParts is in parts}. */
    public Message message() {
        return message;
    }

    public boolean hasParts() {
        return parts != null;
    }

    public int bodyLength() {
        return bodyLength;
    }

    /** Reads throw a {@code BrokerException} if a part is missing or malformed. */
    public InputStream openBody() {
        return parts == null ? message.openBody() : parts;
    }

    /** Returns the message with its body in memory. */
    public Message whole() {
        try {
            return parts == null ? message : message.withBody(parts.readAllBytes());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Opens the body of a request to {@code /rest/upload/{vpn}}: the document on one line, then the body's bytes. */
    public InputStream openRequest() {
        return new SequenceInputStream(new ByteArrayInputStream(requestHead()), openBody());
    }

    private byte[] requestHead() {
        return MessageLineWriter.line(MessageDocument.writeHeaders(JSON.createObjectBuilder(), message, bodyLength)
                .add(BODY_LENGTH, bodyLength)
                .build());
    }
}
