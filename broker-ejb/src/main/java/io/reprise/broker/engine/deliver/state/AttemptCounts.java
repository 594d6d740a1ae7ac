package io.reprise.broker.engine.deliver.state;

import io.reprise.broker.engine.collection.PackedMap;
import io.reprise.broker.model.endpoint.EndpointSettings;
import java.util.Optional;

/** The counted attempts of an endpoint's messages, and the rejections that forbid another. Guarded by the dispatch monitor. */
public final class AttemptCounts {
    private final PackedMap attempts = new PackedMap();
    private final PackedMap oftenFailed = new PackedMap();
    private final PackedMap rejected = new PackedMap();

    public int of(long msgId) {
        return (int) attempts.getOrDefault(msgId, 0);
    }

    /** Raises a message's attempt count to at least the given number. */
    public void raise(long msgId, int deliveries) {
        if (attempts.raise(msgId, deliveries) >= EndpointSettings.STANDARD_DELIVERIES) {
            oftenFailed.put(msgId, deliveries);
        }
    }

    /** Lowers a message's attempt count by one, if the given attempt is its latest. */
    public void withdraw(long msgId, int attempt) {
        if (of(msgId) == attempt) {
            attempts.remove(msgId);
            oftenFailed.remove(msgId);
            raise(msgId, attempt - 1);
        }
    }

    /** Remembers a bean's rejection. If the delivery's end does not dead-letter the message, the next session that takes it does, or holds it. */
    public void rejectAtNextClaim(long msgId) {
        rejected.put(msgId, 0);
    }

    public boolean isRejected(long msgId) {
        return !rejected.isEmpty() && rejected.containsKey(msgId);
    }

    /** Returns the oldest message that has failed as often as a standard queue would allow. */
    public Optional<Long> oldestOftenFailed() {
        return oftenFailed.firstKey();
    }

    public void forget(long msgId) {
        if (attempts.remove(msgId)) {
            oftenFailed.remove(msgId);
        }
        if (isRejected(msgId)) {
            rejected.remove(msgId);
        }
    }
}
