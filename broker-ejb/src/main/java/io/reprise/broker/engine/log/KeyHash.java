package io.reprise.broker.engine.log;

import io.reprise.broker.model.message.Message;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The CRC-32C of the UTF-8 form of a message's partition key. Users may rely on it, so it never changes. */
public final class KeyHash {
    /** The key's property [JMS 3.1 §3.5.9]. */
    static final String PROPERTY = "JMSXGroupID";

    private KeyHash() {}

    /** Returns null if the message has no key. */
    public static @Nullable Integer of(Message message) {
        Object key = message.properties().get(PROPERTY);
        if (key == null) {
            return null;
        }
        byte[] utf8 = key.toString().getBytes(StandardCharsets.UTF_8);
        return EntryCodec.crc32c(utf8, 0, utf8.length);
    }
}
