package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.BranchPrepared;
import io.reprise.broker.engine.log.Effect.EpochOpened;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import java.util.List;

/** Derives an entry's flags in the index from its metadata. */
public final class EntryFlags {
    private EntryFlags() {}

    /** Returns the {@link IndexBlock} flags that follow from an entry's metadata. */
    public static int of(EntryHead head, LoggedPart logged) {
        int flags = uploadFlags(head.messages()) | (logged.messages() > 0 ? IndexBlock.LOGGED : 0);
        for (Effect effect : head.effects()) {
            if (effect instanceof EpochOpened) {
                flags |= IndexBlock.OPENING;
            } else if (effect instanceof BranchPrepared prepared) {
                flags |= IndexBlock.UNMEASURED | uploadFlags(prepared.work().messages());
            }
        }
        return flags;
    }

    private static int uploadFlags(List<MessageSlot> slots) {
        for (MessageSlot slot : slots) {
            if (slot.body().chunks() != null || slot.body().upload() != null) {
                return IndexBlock.UPLOADS | IndexBlock.UNMEASURED;
            }
        }
        return 0;
    }

    /** Whether one of the messages has a separately stored body. */
    public static boolean hasUploads(List<MessageSlot> slots) {
        return uploadFlags(slots) != 0;
    }
}
