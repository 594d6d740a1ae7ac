package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.session.SessionChange;
import io.reprise.broker.model.spi.mqtt.MessageRecords;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the messages of a persistent session from expiring between a QoS 2 PUBLISH and its PUBREC [MQTT-4.3.3-7]. A
 * session record stops the expiry of a queued message. A retained message is on no queue, so its record is a copy. Used
 * only on its session's executor.
 */
final class ExpiryHolds {
    /** Session records stay in memory, so a retained message that would exceed this total is not copied. */
    private static final int MAX_COPIED_BYTES = 128 * 1024;

    private final SessionStore store;

    /** The size of each record, by key. */
    private final Map<String, Integer> held = new HashMap<>(0);

    private int copiedBytes;

    ExpiryHolds(SessionStore store) {
        this.store = store;
    }

    void restore() {
        store.read(SessionChange.EXPIRY_HOLD).forEach((rest, value) -> add(SessionChange.EXPIRY_HOLD + rest, value));
    }

    void begin(MessageRef message, OutgoingPublish publish, WorkUnit unit) {
        if (!message.isRetained() || copiedBytes + (long) publish.packetBytes() <= MAX_COPIED_BYTES) {
            byte[] value = message.isRetained() ? MessageCodec.encode(publish.message()) : SessionStore.PRESENT;
            add(key(message), value);
            unit.change(store.set(key(message), value));
        }
    }

    private void add(String key, byte[] value) {
        if (held.putIfAbsent(key, value.length) == null) {
            copiedBytes += value.length;
        }
    }

    void end(MessageRef message, WorkUnit unit) {
        Integer bytes = held.isEmpty() ? null : held.remove(key(message));
        if (bytes != null) {
            copiedBytes -= bytes;
            unit.change(store.remove(key(message)));
        }
    }

    /** Returns the copy of a retained message. Blocks. */
    Optional<Message> copyOf(MessageRef retained) {
        return held.containsKey(key(retained))
                ? Optional.ofNullable(store.read(key(retained)).get("")).map(MessageCodec::decode)
                : Optional.empty();
    }

    private String key(MessageRef message) {
        return message.isRetained()
                ? MessageRecords.RETAINED_COPY + message.id() + "/" + message.retainedTopic()
                : SessionChange.expiryHoldKey(SessionQueues.nameOf(store.id().clientId()), message.id());
    }
}
