package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.history.HistoryWriter;
import io.reprise.broker.engine.state.CheckpointCopier;
import io.reprise.broker.engine.state.HistoryChanges;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.store.CheckpointBatch;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Writes the state that has changed since the last checkpoint, in batches and oldest first [LOG.md L15]. Thread-safe. */
public final class Checkpointer implements BackgroundTask {
    private static final int MAX_BATCHES_PER_RUN = 64;

    private final VpnCore core;
    private final String vpn;
    private final AtomicLong durableTailFrom;
    private final HistoryWriter messageHistory;
    private boolean written;

    /** The committer's step at which there was last nothing to write. Set on the commit thread. */
    private volatile long upToDateAtStep = -1;

    /** Changes to the recent messages kept for subscribers. They apply only once a checkpoint has stored their lower bound [LOG.md L28]. */
    private HistoryChanges history = new HistoryChanges();

    /** Changes that are stored, but perhaps not applied because the commit thread did not answer. Applying them twice is harmless. */
    private HistoryChanges unapplied = new HistoryChanges();

    /** @param durableTailFrom set after each checkpoint to the first commit that recovery needs */
    public Checkpointer(VpnCore core, AtomicLong durableTailFrom, HistoryWriter messageHistory) {
        this.messageHistory = messageHistory;
        this.core = core;
        this.vpn = core.store().vpn();
        this.durableTailFrom = durableTailFrom;
    }

    @Override
    public synchronized void runOnce() {
        HistoryChanges pending = unapplied;
        if (!pending.isEmpty()) {
            core.callOnCommitter(state -> {
                new CheckpointCopier(vpn, state).historyWritten(pending);
                return true;
            });
            unapplied = new HistoryChanges();
        }
        for (int batches = 0; batches < MAX_BATCHES_PER_RUN; batches++) {
            history.addAll(core.takeHistoryChanges());
            boolean required =
                    !written || !history.isEmpty() || core.entries().damage().unwrittenRows() > 0;
            if (!required && core.committerSteps() == upToDateAtStep) {
                return;
            }
            Optional<CheckpointBatch> batch = core.callOnCommitter(state -> copy(state, required));
            if (batch.isEmpty() || !write(batch.get())) {
                return;
            }
        }
    }

    private Optional<CheckpointBatch> copy(VpnState state, boolean required) {
        CheckpointCopier copier = new CheckpointCopier(vpn, state);
        boolean upToDate = !required && copier.pendingRows() == 0 && copier.tailFrom() == durableTailFrom.get();
        if (upToDate) {
            upToDateAtStep = core.committerSteps();
            return Optional.empty();
        }
        return Optional.of(copier.copy());
    }

    /** Writes a batch, and returns whether it was full, so that another should follow immediately. */
    private boolean write(CheckpointBatch batch) {
        // Taken after the copy, so that the changes cover every commit that recovery from this batch would skip.
        history.addAll(core.takeHistoryChanges());
        batch.checkpoint().historyFloor(history.floorMsgId());

        boolean done = false;
        try {
            // The entries before the new tail may be reclaimed, and a takeover does not look at them [LOG.md L33].
            messageHistory.copyBefore(
                    () -> core.store().writeCheckpoint(batch),
                    batch.checkpoint().tailFrom());
            done = true;
            unapplied = history;
            history = new HistoryChanges();
        } finally {
            boolean success = done;
            HistoryChanges changes = unapplied;
            core.callOnCommitter(state -> {
                CheckpointCopier copier = new CheckpointCopier(vpn, state);
                if (success) {
                    copier.batchWritten();
                    copier.historyWritten(changes);
                } else {
                    copier.batchFailed();
                }
                return success;
            });
        }
        durableTailFrom.set(batch.checkpoint().tailFrom());
        unapplied = new HistoryChanges();
        written = true;
        int rows = batch.upserts().size() + batch.deletes().size();
        return rows >= CheckpointCopier.MAX_ROWS;
    }
}
