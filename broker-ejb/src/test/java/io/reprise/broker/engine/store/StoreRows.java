package io.reprise.broker.engine.store;

import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.store.CheckpointBatch.DroppedBacklog;
import io.reprise.broker.model.store.AckBlock;
import io.reprise.broker.model.store.BacklogRow;
import io.reprise.broker.model.store.Checkpoint;
import io.reprise.broker.model.store.ClientSessionRow;
import io.reprise.broker.model.store.DeliveryNote;
import io.reprise.broker.model.store.EndpointEntity;
import io.reprise.broker.model.store.EndpointTotal;
import io.reprise.broker.model.store.EntryBlock;
import io.reprise.broker.model.store.EntrySegment;
import io.reprise.broker.model.store.ErasureRow;
import io.reprise.broker.model.store.KeyBlock;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.store.MessageHistoryBlock;
import io.reprise.broker.model.store.PreparedBranch;
import io.reprise.broker.model.store.PublisherSequence;
import io.reprise.broker.model.store.RecoveryRow;
import io.reprise.broker.model.store.ReplayLogEntity;
import io.reprise.broker.model.store.ReplayLogFilterEntity;
import io.reprise.broker.model.store.RestorePointRow;
import io.reprise.broker.model.store.SubscriptionEntity;
import io.reprise.broker.model.store.Vpn;
import io.reprise.broker.model.store.VpnObjectEntity;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The tables behind {@link InMemoryVpnStore}, shared by all owners of a VPN. The store accesses them while holding this
 * object's monitor.
 */
final class StoreRows {
    /** Content that was uploaded before the commit that refers to it. */
    record Upload(byte[] content) {}

    final TreeMap<Long, LogEntry> log = new TreeMap<>();
    final Map<UploadRef, Upload> uploads = new HashMap<>();
    final TreeMap<Long, MessageHistoryBlock> messageHistory = new TreeMap<>();
    final TreeMap<Long, AckBlock> acks = new TreeMap<>();
    final Map<String, ErasureRow> erasures = new HashMap<>();
    final Map<Object, Object> configuration = new LinkedHashMap<>();
    final InMemorySlots slots = new InMemorySlots();
    InMemoryLevelTable levels = new InMemoryLevelTable();
    private final Map<Object, Object> checkpointRows = new LinkedHashMap<>();
    /** Shuffles the checkpoint rows on each read, because the store guarantees no order. */
    private final Random shuffleRandom = new Random(1);

    final long originBits = 0x0123_4567_89AB_CDEFL;

    @Nullable
    Checkpoint checkpoint;

    long epoch;
    long uploadCount;
    Consumer<LogEntry> onAppend = entry -> {};

    /** Returns the primary key of a row of any table. */
    static Object keyOf(Object row) {
        if (row instanceof BacklogRow backlog) {
            return new BacklogRow.Key(
                    backlog.vpn(), backlog.endpointId(), backlog.generation(), backlog.lane(), backlog.base());
        } else if (row instanceof EndpointTotal total) {
            return new EndpointTotal.Key(total.vpn(), total.endpointId());
        } else if (row instanceof DeliveryNote note) {
            return new DeliveryNote.Key(note.vpn(), note.endpointId(), note.generation(), note.msgId());
        } else if (row instanceof ClientSessionRow session) {
            return new ClientSessionRow.Key(session.vpn(), session.sessionId());
        } else if (row instanceof PublisherSequence publisher) {
            return new PublisherSequence.Key(publisher.vpn(), publisher.publisherId());
        } else if (row instanceof PreparedBranch branch) {
            return new PreparedBranch.Key(branch.vpn(), branch.formatId(), branch.gtrid(), branch.bqual());
        } else if (row instanceof KeyBlock keys) {
            return new KeyBlock.Key(keys.vpn(), keys.kind(), keys.endpointId(), keys.generation(), keys.base());
        } else if (row instanceof EntrySegment segment) {
            return new EntrySegment.Key(segment.vpn(), segment.firstCommitNo());
        } else if (row instanceof EntryBlock block) {
            return new EntryBlock.Key(block.vpn(), block.firstCommitNo());
        } else if (row instanceof EndpointEntity endpoint) {
            return new EndpointEntity.Key(endpoint.vpn(), endpoint.endpointId());
        } else if (row instanceof SubscriptionEntity subscription) {
            return new SubscriptionEntity.Key(subscription.vpn(), subscription.endpointId(), subscription.filter());
        }
        if (row instanceof ReplayLogFilterEntity filter) {
            return new ReplayLogFilterEntity.Key(filter.vpn(), filter.filter());
        }
        if (row instanceof RecoveryRow recovery) {
            return new RecoveryRow.Key(recovery.vpn(), recovery.recoveryId());
        }
        if (row instanceof RestorePointRow point) {
            return new RestorePointRow.Key(point.vpn(), point.name());
        }
        if (row instanceof VpnObjectEntity object) {
            return new VpnObjectEntity.Key(object.vpn(), object.kind(), object.parent(), object.name());
        }
        if (row instanceof Vpn || row instanceof ReplayLogEntity) {
            return row.getClass();
        }
        throw new IllegalArgumentException("row of " + row.getClass().getName());
    }

    String dump() {
        List<byte[]> values = new ArrayList<>();
        log.values()
                .forEach(entry ->
                        values.addAll(List.of(entry.head(), Objects.requireNonNullElse(entry.body(), new byte[0]))));
        uploads.values().forEach(upload -> values.add(upload.content()));
        messageHistory.values().forEach(block -> values.add(block.content()));
        erasures.values().forEach(job -> values.add(job.content()));
        for (Object row : checkpointRows.values()) {
            if (row instanceof ClientSessionRow session) {
                values.add(session.content());
            }
        }
        return values.stream()
                .map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1))
                .collect(Collectors.joining("\n"));
    }

    long tailCommitNo() {
        return log.isEmpty() ? 0 : log.lastKey();
    }

    long takeOver(String vpn, long nonce) {
        epoch++;
        long slot = tailCommitNo() + 1;
        log.put(slot, new LogEntry(vpn, slot, epoch, nonce, 0, 0, 0, 0, 0, EntryCodec.openingHead(epoch), new byte[0]));
        return slot;
    }

    void closeSlot(LogEntry refused) {
        log.put(
                refused.commitNo(),
                new LogEntry(
                        refused.vpn(),
                        refused.commitNo(),
                        refused.epoch(),
                        refused.nonce(),
                        0,
                        0,
                        0,
                        0,
                        0,
                        EntryCodec.emptyHead(),
                        new byte[0]));
    }

    void write(CheckpointBatch batch) {
        drop(batch);
        batch.deletes().forEach(row -> checkpointRows.remove(keyOf(row)));
        for (Object row : batch.upserts()) {
            if (row instanceof AckBlock block) {
                acks.put(block.startOffset(), block);
            } else {
                checkpointRows.put(keyOf(row), row);
            }
        }
        checkpoint = batch.checkpoint();
    }

    /**
     * Deletes the rows of deleted endpoints and dropped backlogs. The real store does this first, in separate
     * transactions.
     */
    void drop(CheckpointBatch batch) {
        checkpointRows.values().removeIf(row -> belongsToAny(row, batch.deletedEndpoints()));
        checkpointRows
                .values()
                .removeIf(row -> row instanceof BacklogRow backlog
                        && batch.droppedBacklogs()
                                .contains(new DroppedBacklog(backlog.endpointId(), (int) backlog.generation())));
        checkpointRows
                .values()
                .removeIf(row -> row instanceof DeliveryNote note
                        && batch.droppedBacklogs()
                                .contains(new DroppedBacklog(note.endpointId(), (int) note.generation())));
    }

    List<Object> shuffledCheckpointRows() {
        List<Object> rows = new ArrayList<>(checkpointRows.values());
        java.util.Collections.shuffle(rows, shuffleRandom);
        return rows;
    }

    private static boolean belongsToAny(Object row, List<Long> endpoints) {
        if (row instanceof BacklogRow backlog) {
            return endpoints.contains(backlog.endpointId());
        } else if (row instanceof EndpointTotal total) {
            return endpoints.contains(total.endpointId());
        }
        return row instanceof DeliveryNote note && endpoints.contains(note.endpointId());
    }
}
