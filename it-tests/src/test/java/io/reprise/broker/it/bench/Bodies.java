package io.reprise.broker.it.bench;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Bodies that are built before a measurement, and that its senders use in turn. Thread-safe. */
final class Bodies {
    static final int COUNT = 32;

    private final List<byte[]> bytes;
    private final List<String> texts;
    private final AtomicInteger used = new AtomicInteger();

    Bodies(Content content, int sizeBytes) {
        List<byte[]> bodies = IntStream.range(0, COUNT)
                .mapToObj(seed -> content.create(sizeBytes, seed))
                .toList();
        boolean isText = content == Content.DOCUMENT;
        bytes = isText ? List.of() : bodies;
        texts = isText
                ? bodies.stream()
                        .map(body -> new String(body, StandardCharsets.US_ASCII))
                        .toList()
                : List.of();
    }

    Message nextMessage(Session session) throws JMSException {
        int index = Math.floorMod(used.getAndIncrement(), COUNT);
        if (!texts.isEmpty()) {
            return session.createTextMessage(texts.get(index));
        }
        BytesMessage message = session.createBytesMessage();
        message.writeBytes(bytes.get(index));
        return message;
    }
}
