package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.DraftSubjects;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.SnapshotQuota;
import io.reprise.broker.engine.commit.SubjectHeads.Head;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.live.LiveStore.DirectSnapshot;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Stores each retained direct message as its topic's snapshot, which new subscribers without a queue receive first. */
final class SnapshotOperation extends Operation {
    private final VpnCore core;
    private final List<Item> items;
    private final Consumer<List<Item>> onNotStored;
    private final int entryBytes;
    /** Used only by the committer thread. */
    private final List<Item> skipped = new ArrayList<>(0);

    record Item(DirectSnapshot snapshot, EncodedMessage encoded) {}

    /**
     * @param onNotStored receives the items that were definitely not stored; must not block
     */
    SnapshotOperation(VpnCore core, List<Item> items, Consumer<List<Item>> onNotStored) {
        super(core.timeoutMillis());
        this.core = core;
        this.items = items;
        this.onNotStored = onNotStored;
        this.entryBytes = 64
                + items.stream().mapToInt(item -> item.encoded().entryBytes()).sum();
    }

    @Override
    public int entryBytes() {
        return entryBytes;
    }

    @Override
    protected void onSettled(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Rejected) {
            onNotStored.accept(items);
        } else if (outcome instanceof CommitOutcome.Stored) {
            onNotStored.accept(skipped);
        }
    }

    /** Stores the snapshots that fit the quota, and have not been replaced by a newer guaranteed message. */
    @Override
    protected boolean decide(Draft draft) {
        int stored = 0;
        for (Item item : items) {
            DirectSnapshot snapshot = item.snapshot();
            Head head = draft.subjects().head(snapshot.message().topic().text());
            if (head.retainedMsgId() > snapshot.afterMsgId()) {
                skipped.add(item);
            } else if (new SnapshotQuota(draft, core.room()).add(item.encoded()).refusal() != null) {
                // The earlier snapshot is no longer the last value [MQTT 3.1.1 §3.3.1.3].
                draft.subjects().removeSnapshot(head, Effect.Removal.PURGED, draft);
                skipped.add(item);
            } else {
                draft.place(buildSlot(item, draft));
                draft.subjects().applyDeletion(item.snapshot().message(), draft);
                stored++;
            }
        }
        draft.include(this, new Stored(0, stored));
        return true;
    }

    private static MessageSlot buildSlot(Item item, Draft draft) {
        DirectSnapshot snapshot = item.snapshot();
        EncodedMessage encoded = item.encoded();
        Message message = snapshot.message();
        return new MessageSlot(
                0,
                message.topic().text(),
                encoded.sizeBytes(),
                message.priority(),
                false,
                false,
                snapshot.receivedMillis(),
                snapshot.expirationMillis(),
                snapshot.position(),
                DraftSubjects.snapshotOnly(),
                PublishAcceptor.storeBody(encoded, draft),
                message.dmqEligible(),
                0,
                true,
                null);
    }
}
