package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.Removed;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/** Groups the message removals of a {@link Draft} by endpoint, backlog and reason. Used only by the {@link Committer}. */
final class DraftRemovals {
    private final Map<Key, Ids> byReason = new LinkedHashMap<>();
    private final Set<AckRef> removed = new HashSet<>();

    private record Key(long endpointId, int generation, Removal reason) {}

    private static final class Ids {
        private long[] msgIds = new long[8];
        private int count;
        private int deadLettered;
        private long bytes;

        void add(long msgId, int sizeBytes) {
            if (count == msgIds.length) {
                msgIds = Arrays.copyOf(msgIds, count * 2);
            }
            msgIds[count++] = msgId;
            bytes += sizeBytes;
        }

        long[] sorted() {
            long[] ids = Arrays.copyOf(msgIds, count);
            Arrays.sort(ids);
            return ids;
        }
    }

    boolean isEmpty() {
        return removed.isEmpty();
    }

    boolean contains(AckRef ref) {
        return removed.contains(ref);
    }

    long count(long endpointId, int generation) {
        return byReason.entrySet().stream()
                .filter(each -> each.getKey().endpointId() == endpointId
                        && each.getKey().generation() == generation)
                .mapToLong(each -> each.getValue().count)
                .sum();
    }

    void add(AckRef ref, Removal reason) {
        removed.add(ref);
        byReason.computeIfAbsent(new Key(ref.endpointId(), ref.generation(), reason), unused -> new Ids())
                .add(ref.msgId(), ref.sizeBytes());
    }

    void forEach(Consumer<Effect> action) {
        byReason.forEach((key, ids) ->
                action.accept(new Removed(key.endpointId(), key.generation(), key.reason(), ids.sorted(), ids.bytes)));
    }

    void markDeadLettered(AckRef ref, Removal reason) {
        Objects.requireNonNull(byReason.get(new Key(ref.endpointId(), ref.generation(), reason))).deadLettered++;
    }

    /** Passes on the counts of the replayed copies that leave without an acknowledgement. */
    void forEachUnconsumed(Consumer<Effect> action) {
        byReason.forEach((key, ids) -> {
            if (key.reason() != Removal.ACKNOWLEDGED && AckRef.replayOf(key.generation()) != 0) {
                action.accept(new Effect.ReplayUnconsumed(
                        key.endpointId(), key.generation(), ids.deadLettered, ids.count - ids.deadLettered));
            }
        });
    }
}
