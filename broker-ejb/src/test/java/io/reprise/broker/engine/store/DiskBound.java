package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.Recovery;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.store.EntryBlock;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares the bytes in a VPN's rows with the bytes of the messages that are still needed. It works from the rows alone, and uses
 * neither the engine's reference counts nor its metrics. Use it while nothing is being written.
 *
 * @param storedBytes the size of the log's rows, of separately stored large bodies and of the log's index
 */
public record DiskBound(long storedBytes, long neededBytes) {
    /** The fixed allowance in the limit on disk usage that docs/guarantees.md promises. */
    public static final long ALLOWANCE_BYTES = 1 << 20;

    /** The overhead allowed for each needed message, in addition to its content and topic. */
    private static final int MESSAGE_BYTES = 128;

    private static final int HISTORY_OVERHEAD_BYTES = 64;
    private static final int PLACEMENT_BYTES = 8;

    public static DiskBound of(InMemoryVpnStore rows, VpnSettings settings, long nowMillis) {
        long stored = rows.uploadedBytes();
        NavigableMap<Long, MessageSlot> slots = new TreeMap<>();
        for (LogEntry entry : rows.log()) {
            stored += entry.head().length + entry.bodyBytes();
            EntryCodec.decode(entry.head()).messages().forEach(slot -> slots.put(slot.msgId(), slot));
        }
        for (EntryBlock block : rows.checkpointRows(EntryBlock.class)) {
            stored += block.content().length;
        }
        VpnState state = Recovery.recover(rows).state();
        return new DiskBound(stored, neededBytes(state, slots, history(slots, settings, nowMillis)));
    }

    private static long neededBytes(VpnState state, Map<Long, MessageSlot> slots, Set<Long> history) {
        List<EndpointState> holders = new ArrayList<>(state.endpoints());
        holders.add(state.snapshots());
        Set<Long> needed = new HashSet<>(history);
        long bytes = 0;
        for (MessageSlot slot : slots.values()) {
            long copies = holders.stream().filter(on -> on.holds(slot.msgId())).count();
            if (copies > 0 || slot.logged() && slot.msgId() > state.log().trimmedThroughMsgId()) {
                needed.add(slot.msgId());
                needed.add(slot.rootMsgId());
                bytes += copies * PLACEMENT_BYTES;
            }
        }
        assertThat(slots.keySet()).as("messages in the log").containsAll(needed);
        bytes += slots.values().stream()
                .filter(slot -> needed.contains(slot.msgId()))
                .mapToLong(DiskBound::bytes)
                .sum();
        return bytes
                + state.branches().stream()
                        .flatMap(branch -> branch.work().messages().stream())
                        .mapToLong(DiskBound::bytes)
                        .sum();
    }

    /**
     * Returns the ids of the newest messages that fit within the limits of the history that is kept for reconnecting subscribers.
     */
    private static Set<Long> history(NavigableMap<Long, MessageSlot> slots, VpnSettings settings, long nowMillis) {
        Set<Long> kept = new HashSet<>();
        Map<String, Integer> perSubject = new HashMap<>();
        long room = settings.maxCacheBytes();
        for (MessageSlot slot : slots.descendingMap().values()) {
            if (!slot.direct()
                    && slot.alias() == null
                    && !slot.topic().startsWith(TopicName.QUEUE_PREFIX)
                    && nowMillis - slot.spooledTimeMillis()
                            < settings.cacheExpireTime().toMillis()
                    && perSubject.merge(slot.topic(), 1, Integer::sum) <= settings.maxCachedMessagesPerSubject()) {
                room -= slot.sizeBytes() + HISTORY_OVERHEAD_BYTES;
                if (room < 0) {
                    break;
                }
                kept.add(slot.msgId());
            }
        }
        return kept;
    }

    private static long bytes(MessageSlot slot) {
        return (long) MESSAGE_BYTES
                + slot.topic().length()
                + slot.body().length()
                + slot.body().chunkBytes();
    }

    public void check() {
        assertThat(storedBytes)
                .as("stored bytes, of which %d are needed", neededBytes)
                .isLessThanOrEqualTo(2 * neededBytes + ALLOWANCE_BYTES);
    }
}
