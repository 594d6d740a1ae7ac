package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.live.LiveStore.DirectSnapshot;
import io.reprise.broker.engine.live.LiveStore.PreparedSnapshots;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.routing.SnapshotOperation.Item;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.CommitOutcome.Unknown;
import io.reprise.broker.model.publish.PendingOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Submits retained direct messages in batches. The caller first stores large ones separately (uploads) [LOG.md L4]. Thread-safe.
 *
 * @param background deletes unused uploads
 */
record SnapshotWriter(VpnCore core, Executor background) {
    /** The maximum size of one operation, which leaves room for other operations in the same commit. */
    private static final int BATCH_BYTES = 256 * 1024;

    PreparedSnapshots prepare(List<DirectSnapshot> snapshots) {
        List<Item> items = new ArrayList<>(snapshots.size());
        try {
            snapshots.forEach(snapshot -> items.add(toItem(snapshot)));
        } catch (RuntimeException e) {
            deleteUploadsOf(items);
            throw e;
        }
        return isCurrent -> offer(items, isCurrent);
    }

    private Item toItem(DirectSnapshot snapshot) {
        EncodedMessage encoded = EncodedMessage.of(snapshot.message());
        if (encoded.content().length <= BATCH_BYTES) {
            return new Item(snapshot, encoded);
        }
        UploadRef upload = new UploadRef(core.store().epoch(), core.store().upload(encoded.content()));
        return new Item(snapshot, encoded.uploaded(upload, 0));
    }

    private PendingOutcome offer(List<Item> items, Predicate<DirectSnapshot> isCurrent) {
        List<PendingOutcome> batches = new ArrayList<>(1);
        List<Item> stale = new ArrayList<>(0);
        List<Item> batch = new ArrayList<>();
        long bytes = 0;
        for (Item item : items) {
            if (!isCurrent.test(item.snapshot())) {
                stale.add(item);
                continue;
            }
            if (!batch.isEmpty() && bytes + item.encoded().entryBytes() > BATCH_BYTES) {
                batches.add(offer(batch));
                batch = new ArrayList<>();
                bytes = 0;
            }
            batch.add(item);
            bytes += item.encoded().entryBytes();
        }
        batches.add(offer(batch));
        deleteUploadsOf(stale);
        return batches.size() == 1 ? batches.get(0) : new CombinedOutcome(batches);
    }

    private PendingOutcome offer(List<Item> batch) {
        return core.offer(new SnapshotOperation(core, batch, this::deleteUploadsOf));
    }

    /** Deletes the uploads of unstored items. */
    private void deleteUploadsOf(List<Item> items) {
        List<UploadRef> uploads = new ArrayList<>(0);
        for (Item item : items) {
            UploadRef upload = item.encoded().upload();
            if (upload != null) {
                uploads.add(upload);
            }
        }
        if (uploads.isEmpty()) {
            return;
        }
        try {
            background.execute(() -> core.store().deleteUploads(uploads));
        } catch (RejectedExecutionException e) {
            SafeLogger.of(SnapshotWriter.class)
                    .log(System.Logger.Level.DEBUG, "unused uploads will be deleted at the next start", e);
        }
    }

    /** The combined outcome of several batches, which is stored only if all of them are. */
    private record CombinedOutcome(List<PendingOutcome> batches) implements PendingOutcome {
        @Override
        public CommitOutcome await() {
            int stored = 0;
            CommitOutcome failure = null;
            for (PendingOutcome batch : batches) {
                CommitOutcome outcome = batch.await();
                if (outcome instanceof Stored batchStored) {
                    stored += batchStored.messages();
                } else if (failure == null || outcome instanceof Unknown) {
                    failure = outcome;
                }
            }
            return failure == null ? new Stored(0, stored) : failure;
        }

        @Override
        public void whenDecided(Executor executor, Consumer<CommitOutcome> listener) {
            whenSettled(executor, listener);
        }

        @Override
        public void whenSettled(Executor executor, Consumer<CommitOutcome> listener) {
            // Batches are settled in the order in which they were submitted.
            batches.get(batches.size() - 1)
                    .whenDecided(executor, last -> listener.accept(last instanceof Stored ? await() : last));
        }
    }
}
