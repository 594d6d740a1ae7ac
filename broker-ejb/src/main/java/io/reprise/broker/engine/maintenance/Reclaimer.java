package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.BranchPrepared;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.state.CheckpointCopier;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.store.LogEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Deletes log entries (one row per commit) and their large bodies (uploads) once nothing needs them any more [LOG.md L15]. */
public record Reclaimer(VpnCore core, AtomicLong durableTailFrom, Checkpointer checkpointer) implements BackgroundTask {
    private static final System.Logger LOG = SafeLogger.of(Reclaimer.class);
    private static final int BATCH = 1_000;
    private static final int PAGE_HEAD_BYTES = 256 << 10;
    private static final int MAX_BATCHES_PER_RUN = 100;

    @Override
    public void runOnce() {
        while (core.callOnCommitter(state -> state.releaseDropped(BATCH * 10))) {
            // Works in batches, so that the commit thread can write in between.
        }
        for (int batches = 0; batches < MAX_BATCHES_PER_RUN; batches++) {
            // The store keeps the last entry, which the compactor empties.
            List<Long> unreferenced = core.callOnCommitter(state -> state.entries()
                    .unreferenced(
                            Math.min(core.firstRetainedCommitNo(durableTailFrom.get()), state.lastCommitNo()), BATCH));
            if (!unreferenced.isEmpty()) {
                delete(unreferenced);
            }
            // A large trim is released no faster than its entries are deleted.
            boolean hasMore = unreferenced.size() == BATCH || releaseMore();
            // What steady traffic has freed meanwhile waits for the next run, or each message would cost a transaction.
            if (!hasMore) {
                return;
            }
        }
    }

    private boolean releaseMore() {
        if (!core.paging().prepareRelease()) {
            return false;
        }
        if (core.callOnCommitter(state -> state.paging().release())) {
            deleteStoredSummaries();
        }
        return true;
    }

    /** A summary that counts deleted entries would keep a damaged row from being rebuilt after a crash [LOG.md L57]. */
    private void deleteStoredSummaries() {
        try {
            checkpointer.runOnce();
        } catch (RuntimeException e) {
            // Intact rows need no rebuilding, so the log can still shrink. The checkpoint's own task reports a lasting
            // failure.
            LOG.log(System.Logger.Level.DEBUG, "Cannot store a checkpoint before reclaiming", e);
        }
    }

    private void delete(List<Long> unreferenced) {
        if (core.entries().damage().unwrittenRows() > 0) {
            // Until a rebuilt row is stored, a recovery needs all of its entries to rebuild it again.
            checkpointer.runOnce();
        }
        core.reader().forget(unreferenced);
        deleteUploads(unreferenced);
        core.store().deleteEntries(unreferenced);
        core.callOnCommitter(state -> {
            new CheckpointCopier(core.store().vpn(), state).entriesDeleted(unreferenced);
            return true;
        });
    }

    /** Deletes uploads before their entries, so that after a crash in between they are found again. */
    private void deleteUploads(List<Long> unreferenced) {
        List<UploadRef> uploads = new ArrayList<>();
        List<Long> withUploads = core.callOnCommitter(state ->
                unreferenced.stream().filter(state.entries()::hasUploads).toList());
        while (!withUploads.isEmpty()) {
            List<LogEntry> page = core.store().readHeads(withUploads, PAGE_HEAD_BYTES);
            for (LogEntry entry : page) {
                // The uploads of a damaged entry are left to the sweep after the next start.
                if (EntryCodec.isIntact(entry.head())) {
                    collect(EntryCodec.decode(entry.head()), uploads);
                }
            }
            int read = page.isEmpty()
                    ? withUploads.size()
                    : withUploads.indexOf(page.get(page.size() - 1).commitNo()) + 1;
            withUploads = withUploads.subList(read, withUploads.size());
        }
        if (!uploads.isEmpty()) {
            core.store().deleteUploads(uploads);
        }
    }

    /** Adds the uploads that an entry owns. The large bodies of a prepared branch belong to the branch [LOG.md L32]. */
    static void collect(EntryHead head, List<UploadRef> uploads) {
        collect(head.messages(), uploads);
        collectLargeBodies(head.messages(), uploads);
        for (Effect effect : head.effects()) {
            if (effect instanceof BranchPrepared prepared) {
                collect(prepared.work().messages(), uploads);
            }
        }
    }

    static void collectLargeBodies(List<MessageSlot> slots, List<UploadRef> uploads) {
        for (MessageSlot slot : slots) {
            BodyLocation.Chunks chunks = slot.body().chunks();
            if (chunks != null) {
                uploads.add(chunks.upload());
            }
        }
    }

    static void collect(List<MessageSlot> slots, List<UploadRef> uploads) {
        for (MessageSlot slot : slots) {
            UploadRef upload = slot.body().upload();
            if (upload != null && !uploads.contains(upload)) {
                uploads.add(upload);
            }
        }
    }
}
