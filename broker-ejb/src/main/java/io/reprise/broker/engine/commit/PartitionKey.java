package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.log.KeyHash;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.model.message.Message;
import org.jspecify.annotations.Nullable;

/**
 * Which partition a message belongs to [spec 1.4]: CRC-32C of its key's UTF-8 form, unsigned, modulo their number. Part of what
 * users may rely on: it never changes.
 */
public final class PartitionKey {
    private PartitionKey() {}

    /** The hash of a message's key; null if it has none. */
    public static @Nullable Integer hash(Message message) {
        return KeyHash.of(message);
    }

    public static int partition(int hash, int count) {
        return Integer.remainderUnsigned(hash, count);
    }

    /** The partition a message has on an endpoint, or has brought there. */
    public static int of(MessageSlot slot, long endpointId) {
        for (Placement placement : slot.placements()) {
            if (placement.endpointId() == endpointId) {
                return Lanes.partition(placement.lane());
            }
        }
        return 0;
    }
}
