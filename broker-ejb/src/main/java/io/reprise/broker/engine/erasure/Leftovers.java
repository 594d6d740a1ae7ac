package io.reprise.broker.engine.erasure;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.model.spi.mqtt.MessageRecords;
import java.util.HashMap;
import java.util.Map;

/**
 * Recognizes client data in a log entry that cannot be traced to a stored message, such as a former will or a rolled-back send. Nothing
 * needs it, so every erasure scrubs it, whoever it belongs to.
 */
record Leftovers(VpnCore core) {
    /** May block on the database. */
    boolean areIn(EntryHead head) {
        return head.effects().stream().anyMatch(Leftovers::hasClientData)
                || head.messages().stream().anyMatch(this::hasLostContent)
                || areInSessionChanges(head)
                || areInUploads(head);
    }

    boolean areInSessionChanges(EntryHead head) {
        return head.effects().stream()
                .anyMatch(effect -> effect instanceof Effect.SessionChanged changed
                        && changed.change().value() != null
                        && MessageRecords.hasMessage(changed.change().key()));
    }

    private static boolean hasClientData(Effect effect) {
        if (effect instanceof Effect.HistoryNotes notes) {
            return notes.notes().stream()
                    .anyMatch(note -> note instanceof HistoryNote.Duplicate
                            || (note instanceof HistoryNote.Attempt attempt
                                    && !attempt.exceptionMessage().isEmpty()));
        }

        return effect instanceof Effect.BranchPrepared prepared
                && !prepared.work().messages().isEmpty();
    }

    private boolean hasLostContent(MessageSlot slot) {
        Alias alias = slot.alias();
        if (alias == null) {
            return slot.body().equals(BodyLocation.NOT_STORED);
        }
        if (alias.failure() == null) {
            return false;
        }
        MessageSlot root = core.reader().slot(alias.rootMsgId());
        return root == null || root.isErased();
    }

    /** Compaction keeps an upload of which most is needed, but drops the other messages from the head. */
    boolean areInUploads(EntryHead head) {
        Map<UploadRef, Long> listed = new HashMap<>();
        for (MessageSlot slot : head.messages()) {
            if (slot.body().upload() != null) {
                listed.merge(slot.body().upload(), (long) slot.body().length(), Long::sum);
            }
        }
        return listed.entrySet().stream()
                .anyMatch(upload -> core.store().uploadLength(upload.getKey()) > upload.getValue());
    }
}
