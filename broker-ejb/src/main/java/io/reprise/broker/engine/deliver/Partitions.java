package io.reprise.broker.engine.deliver;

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
 * another session has unsettled messages of it, which preserves order across a reassignment. Guarded by the {@link
 * DispatchMonitor}.
 */
final class Partitions {
    private @Nullable EngineFlow[] owners = {};
    private Map<EngineFlow, Integer> dealt = Map.of();
    private final Map<Integer, AtWork> atWork = new HashMap<>();

    private static final class AtWork {
        final EngineSession session;
        int messages;

        AtWork(EngineSession session) {
            this.session = session;
        }
    }

    /** Assigns the partitions to the flows. The count is 0 for a queue without partitions. */
    void deal(int count, List<EngineFlow> flows) {
        owners = Arrays.copyOf(owners, count);
        Map<EngineFlow, Integer> shares = shares(count, flows);
        dealt = Map.copyOf(shares);
        List<Integer> open = new ArrayList<>();
        for (int partition = 0; partition < count; partition++) {
            EngineFlow owner = owners[partition];
            int left = owner == null ? 0 : shares.getOrDefault(owner, 0);
            if (owner != null && left > 0) {
                shares.put(owner, left - 1);
            } else {
                owners[partition] = null;
                open.add(partition);
            }
        }
        for (EngineFlow flow : flows) {
            for (int left = shares.getOrDefault(flow, 0); left > 0 && !open.isEmpty(); left--) {
                owners[open.remove(0)] = flow;
            }
        }
    }

    /** Returns the number of partitions for each flow. The remainder goes to the flows that already have the most. */
    private Map<EngineFlow, Integer> shares(int count, List<EngineFlow> flows) {
        Map<EngineFlow, Integer> shares = new HashMap<>();
        List<EngineFlow> byWhatTheyHave = new ArrayList<>(flows);
        byWhatTheyHave.sort((one, other) -> Integer.compare(held(other), held(one)));
        for (int i = 0; i < byWhatTheyHave.size(); i++) {
            shares.put(byWhatTheyHave.get(i), count / flows.size() + (i < count % flows.size() ? 1 : 0));
        }
        return shares;
    }

    private int held(EngineFlow flow) {
        return dealt.getOrDefault(flow, 0);
    }

    Optional<EngineFlow> owner(int partition) {
        return Optional.ofNullable(owners[partition]);
    }

    /** Returns whether the queue is partitioned. */
    boolean areUsed() {
        return owners.length > 0;
    }

    boolean hasAny(EngineFlow flow) {
        return held(flow) > 0;
    }

    /** Returns the number of flows that have at least one partition. */
    int flows() {
        return (int)
                Arrays.stream(owners).filter(owner -> owner != null).distinct().count();
    }

    /**
     * Maps a stored partition number to one of this queue's partitions. The message may come from a queue with more
     * partitions.
     */
    int of(int partition) {
        return areUsed() ? partition % owners.length : 0;
    }

    boolean mayTakeFrom(int partition, EngineSession session) {
        AtWork now = atWork.get(partition);
        return owners[partition] == session.flow() && (now == null || now.session == session);
    }

    void took(int partition, EngineSession session) {
        atWork.computeIfAbsent(partition, none -> new AtWork(session)).messages++;
    }

    /** Records that a message of the partition was settled or returned. */
    void gaveUp(int partition) {
        AtWork now = atWork.get(partition);
        if (now != null && --now.messages == 0) {
            atWork.remove(partition);
        }
    }
}
