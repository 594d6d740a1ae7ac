package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.collection.IdRanges;
import io.reprise.broker.engine.deliver.state.BacklogGenerations;
import io.reprise.broker.engine.deliver.state.InDoubtAcks;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.Note;
import io.reprise.broker.engine.state.StoredKeys;
import java.util.Collection;
import java.util.Set;
import java.util.TreeMap;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Copies stored backlogs into an endpoint's {@link MessageStateTable}, in slices by id [LOG.md L56].
 *
 * <p>For example, a cancelled replay restores two million messages. The commit thread loads a few thousand after each commit, so that other
 * endpoints go on. This endpoint delivers nothing until the last slice, because any message could come first by its priority or group. A change to
 * a message that is not loaded yet needs no action here: its slice reads the state of that time.
 *
 * <p>Guarded by the {@link DispatchMonitor}.
 */
final class BacklogLoader {
    /** A slice takes ranges of this many ids, until it has about as many messages. */
    private static final int SLICE = 4_096;

    private final DispatchMonitor monitor;

    /** For each backlog that is not loaded completely, by generation, the id from which it continues. */
    private final TreeMap<Integer, Long> nextMsgIds = new TreeMap<>();

    /** Later messages are added as they arrive. */
    private long lastMsgId;

    private int sliceWork;

    BacklogLoader(DispatchMonitor monitor) {
        this.monitor = monitor;
    }

    /** Starts on these backlogs, besides those that it has begun. */
    void begin(EndpointState state, Collection<Integer> generations) {
        generations.forEach(generation -> nextMsgIds.put(generation, 0L));
        lastMsgId = state.lastMsgId();
    }

    /** Starts on the set-aside messages after this id, as far as a replay has merged them. */
    void beginMerged(EndpointState state, Collection<Integer> generations, long afterMsgId) {
        generations.forEach(generation -> nextMsgIds.putIfAbsent(generation, afterMsgId + 1));
        lastMsgId = state.lastMsgId();
    }

    void clear() {
        nextMsgIds.clear();
    }

    boolean isLoading() {
        return !nextMsgIds.isEmpty();
    }

    boolean isPending(long msgId) {
        return isLoading()
                && msgId <= lastMsgId
                && msgId >= nextMsgIds.getOrDefault(monitor.backlogs().generationOf(msgId), Long.MAX_VALUE);
    }

    void loadAll(EndpointState state, StoredKeys keys, InDoubtAcks inDoubt) {
        while (isLoading()) {
            loadRange(state, keys, inDoubt, lastMsgId + 1);
        }
    }

    void loadSlice(EndpointState state, StoredKeys keys, InDoubtAcks inDoubt) {
        if (state.messages() <= SLICE) {
            loadAll(state, keys, inDoubt);
            return;
        }
        monitor.messages().free().dropIndex();
        int lanes = state.laneNumbers().length;
        for (sliceWork = 0; isLoading() && sliceWork < SLICE; sliceWork += lanes) {
            loadRange(state, keys, inDoubt, SLICE);
        }
    }

    private void loadRange(EndpointState state, StoredKeys keys, InDoubtAcks inDoubt, long ids) {
        int generation = nextMsgIds.firstKey();
        long from = nextMsgIds.pollFirstEntry().getValue();
        BacklogGenerations backlogs = monitor.backlogs();
        long last = Math.min(lastMsgId, backlogs.lastLiveMsgId(generation));
        long through = Math.min(last, from + ids - 1);
        keys.forEachGrouped(state.id(), generation, from, through, (msgId, group) -> {
            if (!backlogs.hides(generation, msgId)) {
                monitor.messages().groups().add(msgId, group);
            }
        });
        Roaring64NavigableMap withState = new Roaring64NavigableMap();
        inDoubt.all().forEach(ack -> withState.addLong(ack.msgId()));
        state.forEachNoteIn(generation, from, through, (msgId, note) -> {
            if (note.affectsDelivery()) {
                withState.addLong(msgId);
            }
        });

        boolean allFree = withState.isEmpty();
        long nowMillis = monitor.context().clock().millis();
        IdRanges free = new IdRanges(monitor.messages()::loadFree);
        long next = state.forEachIn(generation, from, through, (lane, msgId) -> {
            sliceWork++;
            if (backlogs.hides(generation, msgId)) {
                return;
            }
            if (allFree || !withState.contains(msgId)) {
                free.visit(lane, msgId);
            } else {
                load(state.note(msgId), lane, msgId, inDoubt, nowMillis);
            }
        });
        free.flush();
        if (next <= last) {
            nextMsgIds.put(generation, next);
        }
    }

    private void load(Note note, int lane, long msgId, InDoubtAcks inDoubt, long nowMillis) {
        monitor.messages().load(note, lane, msgId, isAmong(msgId, inDoubt.all()), nowMillis);
        if (isAmong(msgId, inDoubt.inSlots())) {
            monitor.messages().undeliverable().markInSlot(msgId);
        }
    }

    private boolean isAmong(long msgId, Set<AckRef> acks) {
        return !acks.isEmpty() && acks.contains(monitor.ref(msgId, 0));
    }
}
