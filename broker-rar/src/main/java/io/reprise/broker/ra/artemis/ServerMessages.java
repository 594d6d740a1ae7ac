package io.reprise.broker.ra.artemis;

import io.reprise.broker.model.message.SpecialProperties;
import io.reprise.broker.ra.server.ArtemisClasses;
import io.reprise.broker.ra.server.ServerObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Copies messages out of and into the objects of the server's Artemis. Bodies stay encoded. */
record ServerMessages(ArtemisClasses classes, ServerObject storage) {
    /** Artemis's default {@code min-large-message-size}. */
    private static final int LARGE_BYTES = 100 * 1024;

    private static final int TIME_BASED_UUID = 1;

    /** The reference's delivery time counts, because it includes a redelivery delay. */
    ArtemisMessage read(ServerObject reference) {
        ServerObject core = reference.call("getMessage").call("toCore");
        Class<?> text = classes.load("api.core.SimpleString");
        Map<String, @Nullable Object> properties = new LinkedHashMap<>();
        for (ServerObject name : core.call("getPropertyNames").elements()) {
            ServerObject value = core.call("getObjectProperty", name.value());
            properties.put(name.text(), text.isInstance(value.value()) ? value.text() : value.value());
        }
        long dueMillis = reference.call("getScheduledDeliveryTime").as(Long.class);
        properties.compute(SpecialProperties.SCHEDULED_DELIVERY, (name, sent) -> dueMillis > 0 ? dueMillis : null);
        ServerObject userId = core.call("getUserID");
        return new ArtemisMessage(
                reference.call("getMessageID").as(Long.class),
                core.call("getAddress").text(),
                core.call("getType").as(Byte.class),
                core.call("isDurable").isTrue(),
                core.call("getPriority").as(Byte.class),
                core.call("getTimestamp").as(Long.class),
                core.call("getExpiration").as(Long.class),
                userId.value() == null ? null : userId.call("asBytes").as(byte[].class),
                properties,
                () -> openBody(core));
    }

    static boolean mayExceed(ServerObject reference, long bytes) {
        ServerObject message = reference.call("getMessage");
        return message.call("getPersistentSize").as(Long.class) > bytes
                || message.call("containsProperty", "_AMQ_LARGE_COMPRESSED").isTrue();
    }

    private static InputStream openBody(ServerObject core) {
        if (core.call("isLargeMessage").isTrue()) {
            ServerObject reader = core.call("getLargeBodyReader");
            reader.call("open");
            return new LargeBodyStream(reader);
        }
        ServerObject buffer = core.call("getReadOnlyBodyBuffer");
        byte[] body = new byte[buffer.call("readableBytes").as(Integer.class)];
        buffer.call("readBytes", (Object) body);
        return new ByteArrayInputStream(body);
    }

    /** Returns a message that is not routed yet. */
    ServerObject write(ArtemisMessage message, ServerObject queue) {
        long id = storage.call("generateID").as(Long.class);
        ServerObject core = classes.create("core.message.impl.CoreMessage", id, 512);
        core.call("setType", message.type())
                .call("setDurable", message.durable())
                .call("setPriority", message.priority())
                .call("setTimestamp", message.timestampMillis())
                .call("setExpiration", message.expirationMillis());
        message.properties().forEach((name, value) -> core.call("putObjectProperty", name, value));
        String address = queue.call("getAddress").text();
        core.call("setAddress", address.endsWith("#") || address.endsWith("*") ? message.address() : address)
                .call("setRoutingType", queue.call("getRoutingType").value());
        if (message.userId() != null) {
            core.call(
                    "setUserID",
                    classes.create("utils.UUID", TIME_BASED_UUID, message.userId())
                            .value());
        }
        try (InputStream body = message.body().get()) {
            byte[] first = body.readNBytes(LARGE_BYTES);
            if (first.length == LARGE_BYTES) {
                return fill(storage.call("createCoreLargeMessage", id, core.value()), first, body);
            }
            core.call("getBodyBuffer").call("writeBytes", (Object) first);
            return core;
        } catch (IOException e) {
            throw new IllegalStateException("Cannot read a body: " + e.getMessage(), e);
        }
    }

    private static ServerObject fill(ServerObject large, byte[] first, InputStream rest) throws IOException {
        try {
            long length = 0;
            for (byte[] chunk = first; chunk.length > 0; chunk = rest.readNBytes(LARGE_BYTES)) {
                large.call("addBytes", (Object) chunk);
                length += chunk.length;
            }
            large.call("releaseResources", true, true);
            return large.call("putObjectProperty", "_AMQ_LARGE_SIZE", length);
        } catch (IOException | RuntimeException e) {
            large.call("deleteFile");
            throw e;
        }
    }

    private static final class LargeBodyStream extends InputStream {
        private final ServerObject reader;

        LargeBodyStream(ServerObject reader) {
            this.reader = reader;
        }

        @Override
        public int read() {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] into, int offset, int length) {
            if (length == 0) {
                return 0;
            }
            ByteBuffer part = ByteBuffer.allocate(Math.min(length, LARGE_BYTES));
            int count = reader.call("readInto", part).as(Integer.class);
            if (count <= 0) {
                return -1;
            }
            System.arraycopy(part.array(), 0, into, offset, count);
            return count;
        }

        @Override
        public void close() {
            reader.call("close");
        }
    }
}
