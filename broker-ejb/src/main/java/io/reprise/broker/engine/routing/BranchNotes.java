package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.DraftHistory;
import io.reprise.broker.engine.commit.RoutingDecision;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.HistoryNote.Attempt;
import io.reprise.broker.engine.log.HistoryNote.Client;
import io.reprise.broker.engine.log.HistoryNote.Headers;
import io.reprise.broker.engine.log.HistoryNote.Outcome;
import io.reprise.broker.engine.log.HistoryNote.Sent;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.MessageCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What the message history needs to know about an XA branch when it is decided. It is kept in memory while the branch is prepared,
 * so after a takeover the branch's clients are unknown.
 */
final class BranchNotes {

    /** Knows nothing, and is never changed. */
    static final BranchNotes UNKNOWN = new BranchNotes();

    private final List<Sent> sent = new ArrayList<>();
    private final Map<AckRef, EngineDelivery> deliveries = new HashMap<>();

    private BranchNotes() {}

    static BranchNotes of(EncodedUnit work, List<RoutingDecision> planned) {
        BranchNotes notes = new BranchNotes();
        for (RoutingDecision next : planned) {
            if (next instanceof RoutingDecision.Accepted accepted) {
                notes.sent.add(new Sent(
                        0, work.publisher(), Headers.of(accepted.message().message()), accepted.skips()));
            }
        }
        for (EngineDelivery delivery : work.acknowledgements()) {
            notes.deliveries.put(delivery.ref(), delivery);
        }
        return notes;
    }

    /** Returns the note on the branch's message with this index. */
    Sent sent(int index, long msgId, BranchBody body) {
        return index < sent.size()
                ? sent.get(index).withMsgId(msgId)
                : new Sent(msgId, Client.UNKNOWN, headers(body), List.of());
    }

    private static Headers headers(BranchBody body) {
        try {
            return Headers.of(MessageCodec.decode(body.content()));
        } catch (MalformedWireException storedApart) {
            return Headers.NONE;
        }
    }

    Attempt attempt(AckRef ref, Outcome outcome) {
        EngineDelivery prepared = deliveries.get(ref);
        return prepared == null
                ? new Attempt(ref, 0, outcome, Client.UNKNOWN)
                : DraftHistory.attemptOf(prepared, outcome);
    }
}
