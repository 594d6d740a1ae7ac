package io.reprise.broker.engine.room;

import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointState;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * Adds up a VPN's dead letters by the endpoint that they came from. A message that failed on {@code orders}, and then expired from
 * {@code retry} to {@code parked}, has the <em>origin</em> {@code orders} and the <em>source</em> {@code retry}.
 *
 * <p>Nothing here is stored: {@code DeadLetterCensus} adds the dead letters that are older than this owner. Thread-safe.
 */
public final class DeadLetterSources {
    private static final int SIZE_BYTES = 1;
    private static final int SOURCE = 2;
    private static final int ORIGIN = 3;

    /** By the id of the queue that holds them, and the number of its backlog. */
    private final Map<Long, Map<Integer, Letters>> queues = new HashMap<>();

    private final Map<Long, Footprint> byOrigin = new HashMap<>();

    private final Set<Long> uncounted = new HashSet<>();

    /** The dead letters of one backlog. */
    private record Letters(PackedTable byId, Map<Long, Footprint> bySource, Map<Long, Footprint> byOrigin) {}

    DeadLetterSources(Collection<EndpointState> recovered) {
        // Every dead letter has a note, which links it to its original.
        recovered.stream()
                .filter(endpoint -> endpoint.noteCount() > 0)
                .forEach(endpoint -> uncounted.add(endpoint.id()));
    }

    /** Returns the endpoints that may hold older dead letters that have not been added yet. */
    public synchronized List<Long> uncounted() {
        return List.copyOf(uncounted);
    }

    public synchronized void counted(long queueId) {
        uncounted.remove(queueId);
    }

    synchronized boolean isCounted(long queueId) {
        return !uncounted.contains(queueId);
    }

    /** Counts a message once, if it is a dead letter that the queue still holds. Committer thread only. */
    public synchronized void add(EndpointState queue, MessageSlot slot) {
        Alias alias = slot.alias();
        if (alias == null || alias.deadLetter() == null || !queue.holdsPublished(slot.msgId())) {
            return;
        }
        Letters letters = queues.computeIfAbsent(queue.id(), none -> new HashMap<>())
                .computeIfAbsent(
                        queue.generationOf(slot.msgId()),
                        none -> new Letters(new PackedTable(1), new HashMap<>(), new HashMap<>()));
        if (letters.byId().get(slot.msgId()) == null) {
            long origin = alias.earlierSourceIds().isEmpty()
                    ? alias.sourceId()
                    : alias.earlierSourceIds().get(0);
            long[] row = {slot.msgId(), slot.sizeBytes(), alias.sourceId(), origin};
            letters.byId().put(row);
            count(letters, row, 1);
        }
    }

    synchronized void remove(Effect.Removed removed) {
        Letters letters = backlogsOf(removed.endpointId()).get(removed.generation());
        if (letters != null) {
            for (long msgId : removed.msgIds()) {
                long[] row = letters.byId().remove(msgId);
                if (row != null) {
                    count(letters, row, -1);
                }
            }
        }
    }

    /** Forgets the other backlogs of a queue, which a replay or the queue's deletion has dropped. */
    synchronized void keepOnly(long queueId, Collection<Integer> generations) {
        queues.computeIfPresent(queueId, (id, backlogs) -> {
            backlogs.forEach((generation, letters) -> {
                if (!generations.contains(generation)) {
                    letters.byOrigin().forEach((origin, sum) -> merge(byOrigin, origin, sum.negated()));
                }
            });
            backlogs.keySet().retainAll(generations);
            return backlogs.isEmpty() ? null : backlogs;
        });
    }

    /** Returns an endpoint's dead letters on all queues. */
    synchronized Footprint ofOrigin(long endpointId) {
        return byOrigin.getOrDefault(endpointId, Footprint.NONE);
    }

    /** Returns the dead letters on a queue whose origins are selected. */
    synchronized Footprint on(long queueId, LongPredicate origins) {
        return backlogsOf(queueId).values().stream()
                .flatMap(letters -> letters.byOrigin().entrySet().stream())
                .filter(sum -> origins.test(sum.getKey()))
                .map(Map.Entry::getValue)
                .reduce(Footprint.NONE, Footprint::plus);
    }

    /** Returns the ids of the queues that hold dead letters, in order. */
    synchronized List<Long> queueIds() {
        return queues.keySet().stream().sorted().toList();
    }

    synchronized long bytesFrom(long sourceId, long queueId) {
        long bytes = 0;
        for (Letters letters : backlogsOf(queueId).values()) {
            bytes += letters.bySource().getOrDefault(sourceId, Footprint.NONE).sizeBytes();
        }
        return bytes;
    }

    private Map<Integer, Letters> backlogsOf(long queueId) {
        return queues.getOrDefault(queueId, Map.of());
    }

    private void count(Letters letters, long[] row, long sign) {
        Footprint change = new Footprint(sign, sign * row[SIZE_BYTES], sign * HeapCosts.DEAD_LETTER_BYTES);
        merge(letters.bySource(), row[SOURCE], change);
        merge(letters.byOrigin(), row[ORIGIN], change);
        merge(byOrigin, row[ORIGIN], change);
    }

    private static void merge(Map<Long, Footprint> sums, long endpointId, Footprint change) {
        sums.merge(endpointId, change, (sum, more) -> sum.messages() + more.messages() == 0 ? null : sum.plus(more));
    }
}
