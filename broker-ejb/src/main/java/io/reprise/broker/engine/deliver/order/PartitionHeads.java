package io.reprise.broker.engine.deliver.order;

import io.reprise.broker.engine.log.Lanes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The first deliverable message of each lane, in delivery order per consumer. Not thread-safe. */
final class PartitionHeads<C> {
    private static final Comparator<Head> DELIVERY_ORDER =
            Comparator.<Head>comparingInt(head -> -Lanes.priority(head.lane())).thenComparingLong(Head::msgId);

    record Head(int lane, long msgId) {}

    private final IntFunction<Optional<C>> ownerOfPartition;
    private final Map<Integer, Head> byLane = new HashMap<>();
    private final Map<C, Set<Head>> byOwner = new HashMap<>();

    PartitionHeads(IntFunction<Optional<C>> ownerOfPartition) {
        this.ownerOfPartition = ownerOfPartition;
    }

    void put(int lane, long msgId) {
        Head head = new Head(lane, msgId);
        if (!head.equals(byLane.get(lane))) {
            remove(lane);
            byLane.put(lane, head);
            assign(head);
        }
    }

    void remove(int lane) {
        Head head = byLane.remove(lane);
        if (head != null) {
            ofOwner(lane).ifPresent(heads -> heads.remove(head));
        }
    }

    /** Must be called whenever a partition changes its owner. */
    void reassign() {
        byOwner.clear();
        byLane.values().forEach(this::assign);
    }

    /** Returns a consumer's next message from the partitions that pass the test. */
    @Nullable
    Head next(C owner, RetryTurn turn, IntPredicate available) {
        Head retry = null;
        for (Head head : byOwner.getOrDefault(owner, Set.of())) {
            if (retry != null && turn.putsRetryFirst(retry.lane(), retry.msgId(), head.lane(), head.msgId())) {
                break;
            }
            if (available.test(Lanes.partition(head.lane()))) {
                if (!FreeLanes.isRetries(head.lane())) {
                    return head;
                }
                retry = retry == null ? head : retry;
            }
        }
        return retry;
    }

    private void assign(Head head) {
        ofOwner(head.lane()).ifPresent(heads -> heads.add(head));
    }

    private Optional<Set<Head>> ofOwner(int lane) {
        return ownerOfPartition
                .apply(Lanes.partition(lane))
                .map(owner -> byOwner.computeIfAbsent(owner, none -> new TreeSet<>(DELIVERY_ORDER)));
    }
}
