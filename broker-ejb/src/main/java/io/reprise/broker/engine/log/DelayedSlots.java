package io.reprise.broker.engine.log;

import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.Removed;
import java.util.ArrayList;
import java.util.List;

/**
 * Defines how the log stores a topic message that waits for its delivery time. It has no sequence number yet, and is
 * kept in a separate group ({@link Lanes lane}) of the backlog that holds retained messages (snapshots). When it is
 * due, one commit removes it and publishes a copy on the topic.
 */
public final class DelayedSlots {
    /** The lane of delayed messages. Snapshots use a different one, that of the default priority. */
    public static final int LANE = Lanes.backlog(0, 0);

    /** The removal reason for a message whose copy is published in the same entry. */
    public static final Removal PUBLISHED = Removal.ACKNOWLEDGED;

    /** The removal reason for a message that has expired or is damaged. */
    public static final Removal DROPPED = Removal.REJECTED;

    /** The id of the pseudo endpoint that holds snapshots. */
    private static final long SNAPSHOTS = 0;

    private static final Placement DELAYED = new Placement(SNAPSHOTS, LANE, 0);

    private DelayedSlots() {}

    public static boolean isDelayed(MessageSlot slot) {
        return slot.deliveryTimeMillis() != 0 && slot.placements().contains(DELAYED);
    }

    public static boolean isSnapshot(MessageSlot slot) {
        return slot.isPlacedOn(SNAPSHOTS) && !isDelayed(slot);
    }

    public static boolean removesDelayed(Removed removed) {
        return removed.endpointId() == SNAPSHOTS && (removed.reason() == PUBLISHED || removed.reason() == DROPPED);
    }

    /** Returns how many of a commit's messages are copies of delayed ones. */
    public static int copiesIn(EntryHead head) {
        int copies = 0;
        for (Effect effect : head.effects()) {
            if (effect instanceof Removed removed && removesDelayed(removed) && removed.reason() == PUBLISHED) {
                copies += removed.msgIds().length;
            }
        }
        return copies;
    }

    /** Returns the same message waiting for its delivery time. It keeps its endpoints, and is not a snapshot. */
    public static MessageSlot delayed(MessageSlot slot) {
        List<Placement> placements = new ArrayList<>(slot.placements());
        placements.removeIf(placement -> placement.endpointId() == SNAPSHOTS);
        placements.add(DELAYED);
        return slot.withPlacements(placements);
    }
}
