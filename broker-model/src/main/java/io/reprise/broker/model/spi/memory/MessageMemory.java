package io.reprise.broker.model.spi.memory;

import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Estimates the heap that a message's content holds. Buffers use it because the size for quotas leaves out the headers. */
public final class MessageMemory {
    private static final int PROPERTY_OVERHEAD_BYTES = 100;

    private MessageMemory() {}

    public static int bytes(Message message) {
        LargeBody largeBody = message.largeBody();
        long bytes = message.sizeBytes() - (largeBody == null || largeBody.isLoaded() ? 0L : largeBody.length());
        bytes += 2L
                * (length(message.messageId())
                        + length(message.correlationId())
                        + length(message.type())
                        + length(message.contentType())
                        + length(message.closure()));
        for (Map.Entry<String, Object> property : message.properties().entrySet()) {
            // A character may take two bytes of heap, and sizeBytes() has counted only one.
            bytes += PROPERTY_OVERHEAD_BYTES + (property.getValue() instanceof String text ? text.length() : 0);
        }
        return (int) Math.min(bytes, Integer.MAX_VALUE);
    }

    private static int length(@Nullable String text) {
        return text == null ? 0 : text.length();
    }
}
