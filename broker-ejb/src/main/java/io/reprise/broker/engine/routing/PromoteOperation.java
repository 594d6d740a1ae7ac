package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.client.ClientTally;
import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Planned;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import java.util.List;

/**
 * Stores a direct message for the matching endpoints and the replay log, if they have room. The publisher is not
 * notified of the outcome.
 */
final class PromoteOperation extends Operation {
    private final Acceptance acceptance;
    private final List<EncodedMessage> message;
    private final CommitCounters counters;
    private final ClientTally client;

    PromoteOperation(
            EncodedMessage message,
            CommitCounters counters,
            ClientTally client,
            Acceptance acceptance,
            long timeoutMillis) {
        super(timeoutMillis);
        this.acceptance = acceptance;
        this.message = List.of(message);
        this.counters = counters;
        this.client = client;
    }

    /** Returns a list with the one message. */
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
    protected void settled(CommitOutcome how) {
        if (how instanceof Stored stored) {
            counters.promoted.add(stored.messages());
            client.promoted(stored.messages());
        } else {
            counters.promotionDiscards.increment();
            client.promotionDiscarded();
        }
    }

    @Override
    protected boolean decide(Draft draft) {
        Acceptance.Plan plan = acceptance.planPromotion(this, draft);
        List<Planned> planned = plan.accepted();
        if (planned == null) {
            return plan.isDecided();
        }
        for (Planned next : planned) {
            if (next instanceof Planned.Accepted accepted) {
                acceptance.place(acceptance.template(accepted, draft), draft);
            }
        }
        draft.promoted(entryBytes());
        draft.include(this, new Stored(0, planned.size()));
        return true;
    }
}
