package io.reprise.broker.engine.history;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.HistoryNotes;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A record of the message history is the head of a log entry, without the effects that do not concern messages. Stateless. */
final class HistoryRecords {

    private static final System.Logger LOG = SafeLogger.of(HistoryRecords.class);

    private HistoryRecords() {}

    /** Returns an entry's record, or null if it was written while the history was off, concerns no message, or is damaged. */
    static @Nullable EntryHead of(byte[] encodedHead) {
        if (!EntryCodec.isIntact(encodedHead)) {
            return null;
        }
        EntryHead head = EntryCodec.decode(encodedHead);
        List<Effect> effects = new ArrayList<>();
        HistoryNotes notes = null;
        for (Effect effect : head.effects()) {
            if (effect instanceof HistoryNotes found) {
                notes = found;
            } else if (concernsMessages(effect)) {
                effects.add(effect);
            }
        }
        if (notes == null) {
            return null;
        }
        List<MessageSlot> messages = withoutLiveCopies(head.messages(), notes);
        if (notes.notes().isEmpty() && effects.isEmpty() && messages.isEmpty()) {
            return null;
        }
        effects.add(notes);
        return new EntryHead(0, head.lastTimeMillis(), 0, 0, messages, effects);
    }

    /** Leaves out what the broker stores for live subscribers: direct snapshots, and the copies of delayed messages. */
    private static List<MessageSlot> withoutLiveCopies(List<MessageSlot> messages, HistoryNotes notes) {
        if (messages.stream().allMatch(HistoryRecords::isOnEndpoint)) {
            return messages;
        }
        Set<Long> sent = new HashSet<>();
        for (HistoryNote note : notes.notes()) {
            if (note instanceof HistoryNote.Sent noted) {
                sent.add(noted.msgId());
            }
        }
        return messages.stream()
                .filter(slot -> isOnEndpoint(slot) || sent.contains(slot.msgId()))
                .toList();
    }

    private static boolean isOnEndpoint(MessageSlot slot) {
        return slot.placements().size() > (slot.isPlacedOn(VpnState.SNAPSHOTS) ? 1 : 0);
    }

    private static boolean concernsMessages(Effect effect) {
        if (effect instanceof Effect.Removed removed) {
            return removed.endpointId() != VpnState.SNAPSHOTS;
        }
        return effect instanceof Effect.ReplayFed fed ? fed.msgIds().length > 0 : affectedEndpoint(effect) != 0;
    }

    /** Returns the endpoint whose whole backlog an effect may change, or 0. */
    static long affectedEndpoint(Effect effect) {
        if (effect instanceof Effect.ReplayStarted started) {
            return started.endpointId();
        }
        if (effect instanceof Effect.ReplayJoined joined) {
            return joined.endpointId();
        }
        if (effect instanceof Effect.ReplayEnded ended) {
            return ended.endpointId();
        }
        return effect instanceof Effect.EndpointDeleted deleted ? deleted.endpointId() : 0;
    }

    static List<HistoryNote> notes(EntryHead record) {
        return ((HistoryNotes) record.effects().get(record.effects().size() - 1)).notes();
    }

    /** Decodes a block's content, in which each record follows its length. Damage loses the rest of the block. */
    static List<EntryHead> decode(byte[] content) {
        List<EntryHead> records = new ArrayList<>();
        try {
            for (WireReader in = new WireReader(content); in.hasMore(); ) {
                records.add(EntryCodec.decode(in.readBytes()));
            }
        } catch (MalformedWireException damaged) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Skipping a damaged part of a message history: " + damaged.getMessage());
        }
        return records;
    }
}
