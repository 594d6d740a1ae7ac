package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.state.index.EntryUsage;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.store.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The stored and the still needed size of a log entry (one commit's row), including its separately stored bodies (uploads). */
final class EntryMeasurement {
    private final long commitNo;
    private final EntryHead needed;
    private final Map<UploadRef, Long> storedUploadBytes = new HashMap<>();
    private final Map<UploadRef, Long> neededUploadBytes = new HashMap<>();
    private final EntryUsage usage;
    private final boolean scrubbed;
    private long neededBodyBytes;

    /** @param needed the part of {@code head} that is still needed */
    EntryMeasurement(LogEntry row, EntryHead head, EntryHead needed, VpnStore store, boolean scrubbed) {
        this.scrubbed = scrubbed;
        this.commitNo = row.commitNo();
        this.needed = needed;

        List<UploadRef> uploads = new ArrayList<>();
        Reclaimer.collect(head, uploads);
        uploads.forEach(upload -> storedUploadBytes.put(upload, store.uploadLength(upload)));

        needed.messages().forEach(slot -> count(slot, false));
        for (Effect effect : needed.effects()) {
            if (effect instanceof Effect.BranchPrepared prepared) {
                prepared.work().messages().forEach(slot -> count(slot, true));
            }
        }

        long stored = row.head().length + (long) row.bodyBytes() + sum(storedUploadBytes);
        long rest = EntryCodec.encode(needed).length + neededBodyBytes + sum(neededUploadBytes);
        // A repaired entry looks like a takeover's entry, but has a body that a prepared XA branch may need.
        boolean opening = head.effects().stream().anyMatch(Effect.EpochOpened.class::isInstance);
        this.usage = EntryUsage.of(needed, row.bodyBytes(), stored, opening ? stored : Math.min(stored, rest));
    }

    /** The upload of a prepared XA branch is needed whole, because a commit may be reading it. */
    private void count(MessageSlot slot, boolean prepared) {
        BodyLocation.Chunks chunks = slot.body().chunks();
        if (chunks != null && !prepared) {
            neededUploadBytes.put(chunks.upload(), storedBytes(chunks.upload()));
        }
        UploadRef upload = slot.body().upload();
        if (upload == null) {
            neededBodyBytes += slot.body().length();
        } else if (prepared) {
            neededUploadBytes.put(upload, storedBytes(upload));
        } else {
            neededUploadBytes.merge(upload, (long) slot.body().length(), Long::sum);
        }
    }

    private static long sum(Map<UploadRef, Long> bytes) {
        return bytes.values().stream().mapToLong(Long::longValue).sum();
    }

    private long storedBytes(UploadRef upload) {
        return storedUploadBytes.getOrDefault(upload, 0L);
    }

    long commitNo() {
        return commitNo;
    }

    EntryHead needed() {
        return needed;
    }

    EntryUsage usage() {
        return usage;
    }

    /** Whether a rewrite must leave no unneeded byte. */
    boolean isScrubbed() {
        return scrubbed;
    }

    boolean hasWaste() {
        return usage.neededBytes() < usage.storedBytes();
    }

    /** Whether a rewrite replaces an upload: if more than an eighth is unneeded, or any of it when scrubbing. */
    boolean replaces(UploadRef upload) {
        return neededUploadBytes.getOrDefault(upload, 0L) * 8 < storedBytes(upload) * (scrubbed ? 8 : 7);
    }

    List<UploadRef> replacedUploads() {
        return storedUploadBytes.keySet().stream().filter(this::replaces).toList();
    }

    /** Returns the length of the uploads that a rewrite keeps. */
    long keptUploadBytes() {
        return sum(storedUploadBytes)
                - replacedUploads().stream().mapToLong(this::storedBytes).sum();
    }

    /** Returns how much content a rewrite copies. */
    long copiedBytes() {
        return neededBodyBytes
                + replacedUploads().stream()
                        .mapToLong(upload -> neededUploadBytes.getOrDefault(upload, 0L))
                        .sum();
    }
}
