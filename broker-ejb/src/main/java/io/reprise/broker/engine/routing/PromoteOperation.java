package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.RoutingDecision;
import io.reprise.broker.engine.log.HistoryNote.Client;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import java.util.List;

/** Stores a direct message where endpoints and the replay log have room. The publisher is not told. */
final class PromoteOperation extends Operation {
    private final PublishAcceptor acceptor;
    private final List<EncodedMessage> message;
    private final CommitCounters counters;
    private final ClientCounters client;

    PromoteOperation(
            EncodedMessage message,
            CommitCounters counters,
            ClientCounters client,
            PublishAcceptor acceptor,
            long timeoutMillis) {
        super(timeoutMillis);
        this.acceptor = acceptor;
        this.message = List.of(message);
        this.counters = counters;
        this.client = client;
    }

    List<EncodedMessage> message() {
        return message;
    }

    @Override
    public int entryBytes() {
        return UnitOperation.entryBytes(message, 0);
    }

    @Override
    protected int intakeKib() {
        return 1 + entryBytes() / 1024;
    }

    @Override
    protected void onSettled(CommitOutcome outcome) {
        if (outcome instanceof Stored stored) {
            counters.promoted.add(stored.messages());
            client.promoted(stored.messages());
        } else {
            counters.promotionDiscards.increment();
            client.promotionDiscarded();
        }
    }

    @Override
    protected boolean decide(Draft draft) {
        PublishAcceptor.Plan plan = acceptor.planPromotion(this, draft);
        List<RoutingDecision> planned = plan.accepted();
        if (planned == null) {
            return plan.isDecided();
        }
        for (RoutingDecision next : planned) {
            if (next instanceof RoutingDecision.Accepted accepted) {
                long msgId = acceptor.place(acceptor.buildSlot(accepted, draft), draft)
                        .msgId();
                draft.history().sent(msgId, accepted, new Client(client.name(), client.username()));
            }
        }
        draft.addPromotedBytes(entryBytes());
        draft.include(this, new Stored(0, planned.size()));
        return true;
    }
}
