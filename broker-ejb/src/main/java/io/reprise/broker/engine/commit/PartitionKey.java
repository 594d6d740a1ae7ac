package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.KeyHash;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.model.message.Message;
import org.jspecify.annotations.Nullable;

/**
 * Maps a message to its partition: the unsigned CRC-32C of its key in UTF-8, modulo the partition count. Users may rely
 * on this function, so it must never change.
 */
public final class PartitionKey {
    private PartitionKey() {}

    /** Returns the hash of a message's key, or null if it has no key. */
    public static @Nullable Integer hash(Message message) {
        return KeyHash.of(message);
    }

    public static int partition(int hash, int count) {
        return Integer.remainderUnsigned(hash, count);
    }

    /** Returns the partition of a key on an endpoint, or {@code otherwise} if there is no key or the endpoint has no partitions. */
    public static int on(EndpointConfig endpoint, @Nullable Integer hash, int otherwise) {
        int count = endpoint.settings().partitionCount();
        return hash == null || count == 0 ? otherwise : partition(hash, count);
    }

    /** Returns the partition that a message was assigned on an endpoint, or 0 if it has none there. */
    public static int of(MessageSlot slot, long endpointId) {
        for (Placement placement : slot.placements()) {
            if (placement.endpointId() == endpointId) {
                return Lanes.partition(placement.lane());
            }
        }
        return 0;
    }
}
