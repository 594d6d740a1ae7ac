package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;

/** Bounds the topic messages that await their delivery time. Used by recovery, then only by the {@link Committer}. */
final class DelayedQuota {
    static final long MAX_BYTES = 1_000_000_000;

    /** Counted for each message in addition to its size, which also bounds the number of messages. */
    private static final int OVERHEAD_BYTES = 100;

    private long messages;
    private long bytes;

    static long charge(MessageSlot slot) {
        return (long) slot.sizeBytes() + OVERHEAD_BYTES;
    }

    long messages() {
        return messages;
    }

    boolean hasRoomFor(long moreBytes) {
        return bytes + moreBytes <= MAX_BYTES;
    }

    void add(MessageSlot slot) {
        messages++;
        bytes += charge(slot);
    }

    void committed(EntryHead head) {
        for (MessageSlot slot : head.messages()) {
            if (DelayedSlots.isDelayed(slot)) {
                add(slot);
            }
        }
        for (Effect effect : head.effects()) {
            if (effect instanceof Effect.Removed removed && DelayedSlots.removesDelayed(removed)) {
                messages -= removed.msgIds().length;
                bytes -= removed.sizeBytes() + (long) removed.msgIds().length * OVERHEAD_BYTES;
            }
        }
    }
}
