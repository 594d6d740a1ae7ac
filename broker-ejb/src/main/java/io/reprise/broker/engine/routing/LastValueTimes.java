package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.deliver.read.MessageReader;
import io.reprise.broker.engine.deliver.read.StoredContent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * When the waiting values were sent that an import would replace. It has one entry for each imported message and attempt, at most. The
 * committer and the importing thread use it in turn.
 */
final class LastValueTimes {
    private final MessageReader reader;
    private final Map<Long, Long> sentMillis = new HashMap<>();
    private final Set<Long> missing = new HashSet<>();

    LastValueTimes(MessageReader reader) {
        this.reader = reader;
    }

    /** Never reads the database. The answer counts only if this {@link #isComplete} afterwards. */
    boolean isSentAfter(long msgId, long millis) {
        if (!sentMillis.containsKey(msgId)) {
            StoredContent cached = reader.cached(msgId);
            if (cached == null) {
                missing.add(msgId);
            } else {
                sentMillis.put(msgId, sentMillis(cached));
            }
        }
        return sentMillis.getOrDefault(msgId, Long.MIN_VALUE) > millis;
    }

    boolean isComplete() {
        return missing.isEmpty();
    }

    /** Blocks on the database. */
    void readMissing() {
        missing.forEach(msgId -> sentMillis.put(msgId, sentMillis(reader.readSingle(msgId))));
        missing.clear();
    }

    private static long sentMillis(@Nullable StoredContent stored) {
        return stored == null ? Long.MIN_VALUE : stored.forSelector().timestampMillis();
    }
}
