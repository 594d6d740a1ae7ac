package io.reprise.broker.engine.deliver.order;

import io.reprise.broker.engine.deliver.order.Claimant.Flow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the partitions of a queue to flows, and tracks which session is processing each [ADR 10]. Partitions are
 * distributed evenly, and as few as possible move when flows bind or unbind. No session takes from a partition while
 * another session has unsettled messages of it, which preserves order across a reassignment. Guarded by the {@code DispatchMonitor}.
 */
public final class Partitions {
    private @Nullable Flow[] owners = {};
    private Map<Flow, Integer> partitionsPerFlow = Map.of();
    private final Map<Integer, ActiveSession> activeSessions = new HashMap<>();

    private static final class ActiveSession {
        final Claimant session;
        int messages;

        ActiveSession(Claimant session) {
            this.session = session;
        }
    }

    /** Assigns the partitions to the flows. The count is 0 for a queue without partitions. */
    public void assign(int count, List<? extends Flow> flows) {
        owners = Arrays.copyOf(owners, count);
        Map<Flow, Integer> shares = shares(count, flows);
        partitionsPerFlow = Map.copyOf(shares);
        List<Integer> unassigned = new ArrayList<>();
        for (int partition = 0; partition < count; partition++) {
            Flow owner = owners[partition];
            int remaining = owner == null ? 0 : shares.getOrDefault(owner, 0);
            if (owner != null && remaining > 0) {
                shares.put(owner, remaining - 1);
            } else {
                owners[partition] = null;
                unassigned.add(partition);
            }
        }
        for (Flow flow : flows) {
            for (int remaining = shares.getOrDefault(flow, 0); remaining > 0 && !unassigned.isEmpty(); remaining--) {
                owners[unassigned.remove(0)] = flow;
            }
        }
    }

    /** Returns the number of partitions for each flow. The remainder goes to the flows that already have the most. */
    private Map<Flow, Integer> shares(int count, List<? extends Flow> flows) {
        Map<Flow, Integer> shares = new HashMap<>();
        List<Flow> byPartitionCount = new ArrayList<>(flows);
        byPartitionCount.sort((first, second) -> Integer.compare(assignedCount(second), assignedCount(first)));
        for (int i = 0; i < byPartitionCount.size(); i++) {
            shares.put(byPartitionCount.get(i), count / flows.size() + (i < count % flows.size() ? 1 : 0));
        }
        return shares;
    }

    private int assignedCount(Flow flow) {
        return partitionsPerFlow.getOrDefault(flow, 0);
    }

    Optional<Flow> owner(int partition) {
        return Optional.ofNullable(owners[partition]);
    }

    public boolean areUsed() {
        return owners.length > 0;
    }

    public boolean hasAny(Flow flow) {
        return assignedCount(flow) > 0;
    }

    public int flowCount() {
        return (int)
                Arrays.stream(owners).filter(owner -> owner != null).distinct().count();
    }

    /** Maps a stored partition, which may come from a queue with more partitions, to one of this queue. */
    public int effectivePartition(int partition) {
        return areUsed() ? partition % owners.length : 0;
    }

    boolean mayTakeFrom(int partition, Claimant session) {
        ActiveSession active = activeSessions.get(partition);
        return owners[partition] == session.flow() && (active == null || active.session == session);
    }

    public void messageClaimed(int partition, Claimant session) {
        activeSessions.computeIfAbsent(partition, key -> new ActiveSession(session)).messages++;
    }

    public void endAllClaims() {
        activeSessions.clear();
    }

    /** Records that a message of the partition was settled or returned. */
    public void claimEnded(int partition) {
        ActiveSession active = activeSessions.get(partition);
        if (active != null && --active.messages == 0) {
            activeSessions.remove(partition);
        }
    }
}
