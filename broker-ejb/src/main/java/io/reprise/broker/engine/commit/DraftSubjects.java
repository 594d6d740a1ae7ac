package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.commit.SubjectHeads.Head;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.message.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How the commit being built ({@link Draft}) changes the sequence number and the retained message (snapshot) of each topic (subject). Used
 * only by the {@link Committer} thread.
 */
public final class DraftSubjects {
    private static final Placement SNAPSHOT =
            new Placement(VpnState.SNAPSHOTS, Lanes.backlog(Message.DEFAULT_PRIORITY, 0), 0);

    private final SubjectHeads heads;
    private final VpnState state;
    private final Map<String, Head> changed = new HashMap<>(4);
    private long delayedBytes;

    DraftSubjects(SubjectHeads heads, VpnState state) {
        this.heads = heads;
        this.state = state;
    }

    /** Returns a message's destinations. A guaranteed, retained message also becomes its topic's snapshot. */
    public static List<Placement> placements(RoutingDecision.Accepted accepted) {
        if (!storesSnapshot(accepted)) {
            return accepted.placements();
        }
        List<Placement> placements = new ArrayList<>(accepted.placements());
        placements.add(SNAPSHOT);
        return placements;
    }

    /** A direct message's snapshot is stored later, by an operation of its own. */
    public static boolean storesSnapshot(RoutingDecision.Accepted accepted) {
        Message message = accepted.message().message();
        return message.becomesSnapshot() && message.deliveryMode().isGuaranteed();
    }

    /** Returns the destinations of a message that is stored only as its topic's retained message. */
    public static List<Placement> snapshotOnly() {
        return List.of(SNAPSHOT);
    }

    /** Returns a topic's sequence number and retained message, including this draft's changes. */
    public Head head(String subject) {
        Head drafted = changed.get(subject);
        return drafted != null ? drafted : heads.get(subject);
    }

    /**
     * Assigns its topic's next sequence number to a message that already has an id, and replaces the snapshot if the
     * message is retained. A message that must wait for its delivery time gets no number yet.
     */
    public MessageSlot place(MessageSlot slot, Draft draft) {
        boolean snapshot = SubjectHeads.isSnapshot(slot);
        if (!SubjectHeads.isOnSubject(slot) || slot.direct() && !snapshot) {
            return slot;
        }
        if (slot.deliveryTimeMillis() > draft.nowMillis()
                && heads.delayed.hasRoomFor(delayedBytes + DelayedQuota.charge(slot))) {
            delayedBytes += DelayedQuota.charge(slot);
            return DelayedSlots.delayed(slot);
        }
        Head before = head(slot.topic());
        MessageSlot placed = slot.direct() ? slot : slot.withPosition(before.next(slot.msgId()));
        if (snapshot) {
            removeSnapshot(before, Removal.REPLACED, draft);
        }
        changed.put(slot.topic(), before.after(placed));
        return placed;
    }

    /** Removes a topic's retained message, and returns whether there was one. */
    public boolean removeSnapshot(Head head, Removal reason, Draft draft) {
        boolean exists = hasSnapshot(head, draft);
        if (exists) {
            draft.remove(refOf(head), reason);
        }
        return exists;
    }

    /** Returns the size of a topic's retained message, or 0. */
    int snapshotBytes(String subject, Draft draft) {
        Head head = head(subject);
        return hasSnapshot(head, draft) ? head.snapshotBytes() : 0;
    }

    private boolean hasSnapshot(Head head, Draft draft) {
        AckRef ref = refOf(head);
        boolean isInDraft = ref.msgId() > state.lastMsgId();
        return ref.msgId() != 0 && !draft.isRemoved(ref) && (isInDraft || draft.isOnEndpoint(ref));
    }

    private AckRef refOf(Head head) {
        long msgId = head.snapshotMsgId();
        return new AckRef(VpnState.SNAPSHOTS, state.snapshots().generationOf(msgId), msgId, head.snapshotBytes());
    }

    /**
     * Applies a message's request to delete its topic's retained message. The request replaces that message first, so
     * that an older direct message cannot restore it.
     */
    public void applyDeletion(Message placed, Draft draft) {
        if (placed.deletesSnapshot()) {
            removeSnapshot(head(placed.topic().text()), Removal.PURGED, draft);
        }
    }
}
