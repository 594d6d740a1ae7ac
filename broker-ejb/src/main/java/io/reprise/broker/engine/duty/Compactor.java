package io.reprise.broker.engine.duty;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect.BranchPrepared;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.state.Checkpointing;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.store.LogEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Rewrites entries of which little is alive, in place, so that a few old messages don't hold a whole log [LOG.md L16]. */
public final class Compactor implements Duty {
    private static final int LEAST_BODY_BYTES = 16 * 1024;
    private static final int BATCH_ENTRIES = 32;
    private static final int BATCH_BYTES = 4 << 20;

    /** Bounds a run, so that other background tasks get the thread. */
    private static final int MAX_BATCHES_PER_RUN = 200;

    private final VpnCore core;
    private final AtomicLong durableTailFrom;

    public Compactor(VpnCore core, AtomicLong durableTailFrom) {
        this.core = core;
        this.durableTailFrom = durableTailFrom;
    }

    @Override
    public void runOnce() {
        for (int batches = 0; batches < MAX_BATCHES_PER_RUN; batches++) {
            List<Long> candidates = core.atBoundary(state ->
                    state.entries().mostlyDead(core.keptFrom(durableTailFrom.get()), LEAST_BODY_BYTES, BATCH_ENTRIES));
            List<LogEntry> batch = read(candidates);
            if (batch.isEmpty()) {
                return;
            }
            compact(batch);
            // Do not chase a consumer: the entry that it is draining is about to be dead.
            if (candidates.size() < BATCH_ENTRIES && batch.size() == candidates.size()) {
                return;
            }
        }
    }

    private List<LogEntry> read(List<Long> commitNos) {
        List<LogEntry> batch = new ArrayList<>();
        long bytes = 0;
        for (int i = 0; i < commitNos.size() && bytes < BATCH_BYTES; i++) {
            long commitNo = commitNos.get(i);
            for (LogEntry entry : core.store().readEntries(commitNo, 1, 1)) {
                if (entry.commitNo() == commitNo) {
                    batch.add(entry);
                    bytes += entry.head().length + entry.bodyBytes();
                }
            }
        }
        return batch;
    }

    /** Rewrites a batch in one transaction. Entries that cannot shrink are marked too, or every run would select them again. */
    private void compact(List<LogEntry> batch) {
        Map<Long, EntryHead> heads = compactableHeads(batch);
        Set<Long> alive = core.atBoundary(state -> alive(heads.values(), state));
        List<LogEntry> rewritten = new ArrayList<>();
        for (LogEntry entry : batch) {
            EntryHead head = heads.get(entry.commitNo());
            byte[] body = entry.body();
            if (head != null
                    && body != null
                    && !head.messages().stream().allMatch(slot -> alive.contains(slot.msgId()))) {
                rewritten.add(compacted(entry, head, body, alive));
            }
        }
        if (!rewritten.isEmpty()) {
            core.store().rewriteEntries(rewritten);
        }
        heads.values().forEach(head -> deleteUploads(head, alive));
        core.atBoundary(state -> {
            Checkpointing checkpointing = new Checkpointing(core.store().vpn(), state);
            Stream.concat(batch.stream(), rewritten.stream())
                    .forEach(entry -> checkpointing.entryRewritten(entry.commitNo(), entry.bodyBytes()));
            return true;
        });
    }

    private static Map<Long, EntryHead> compactableHeads(List<LogEntry> batch) {
        Map<Long, EntryHead> heads = new HashMap<>();
        for (LogEntry entry : batch) {
            if (entry.body() != null && EntryCodec.isIntact(entry.head())) {
                heads.put(entry.commitNo(), EntryCodec.decode(entry.head()));
            }
        }
        heads.values().removeIf(head -> head.effects().stream().anyMatch(BranchPrepared.class::isInstance));
        return heads;
    }

    /** Uploads of which the rewritten entry no longer knows; after it: a crash in between leaves them to the next start's sweep. */
    private void deleteUploads(EntryHead head, Set<Long> alive) {
        Set<UploadRef> dropped = new HashSet<>();
        Set<UploadRef> kept = new HashSet<>();
        for (MessageSlot slot : head.messages()) {
            UploadRef upload = slot.body().upload();
            if (upload != null) {
                (alive.contains(slot.msgId()) ? kept : dropped).add(upload);
            }
        }
        dropped.removeAll(kept);
        if (!dropped.isEmpty()) {
            core.store().deleteUploads(List.copyOf(dropped));
        }
    }

    private static Set<Long> alive(Collection<EntryHead> heads, VpnState state) {
        Set<Long> alive = new HashSet<>();
        // Copies are on endpoints that the message was not published to.
        List<EndpointState> replaying = state.endpoints().stream()
                .filter(endpoint -> endpoint.replayedMessages() > 0)
                .toList();
        for (MessageSlot slot :
                heads.stream().flatMap(head -> head.messages().stream()).toList()) {
            boolean inLog = slot.logged() && slot.msgId() > state.log().trimmedThroughMsgId();
            if (inLog || state.isRoot(slot.msgId())) {
                alive.add(slot.msgId());
            }
            for (Placement placement : slot.placements()) {
                EndpointState endpoint = state.endpoint(placement.endpointId());
                if (endpoint != null && endpoint.holds(slot.msgId())) {
                    alive.add(slot.msgId());
                }
            }
            if (replaying.stream().anyMatch(endpoint -> endpoint.holds(slot.msgId()))) {
                alive.add(slot.msgId());
            }
        }
        return alive;
    }

    /** The same entry with its survivors only: same number, nonce, ids and effects. */
    private static LogEntry compacted(LogEntry entry, EntryHead head, byte[] body, Set<Long> alive) {
        WireWriter survivors = new WireWriter(entry.bodyBytes() / 2);
        List<MessageSlot> slots = new ArrayList<>();
        for (MessageSlot slot : head.messages()) {
            if (!alive.contains(slot.msgId())) {
                continue;
            }
            BodyLocation at = slot.body();
            if (at.upload() == null) {
                BodyLocation moved = new BodyLocation(null, survivors.size(), at.length(), at.crc32c());
                survivors.writeRaw(body, at.offset(), at.length());
                slots.add(slot.withBody(moved));
            } else {
                slots.add(slot);
            }
        }
        byte[] compactBody = survivors.toByteArray();
        EntryHead compactHead = new EntryHead(
                head.lastMsgId(), head.lastTimeMillis(), head.loggedCount(), head.loggedBytes(), slots, head.effects());
        return new LogEntry(
                entry.vpn(),
                entry.commitNo(),
                entry.epoch(),
                entry.nonce(),
                entry.firstMsgId(),
                entry.lastMsgId(),
                entry.firstTime(),
                entry.lastTime(),
                compactBody.length,
                EntryCodec.encode(compactHead),
                compactBody);
    }
}
