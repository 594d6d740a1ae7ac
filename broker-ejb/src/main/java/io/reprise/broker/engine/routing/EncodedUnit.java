package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.access.PublishRight;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.HistoryNote.Client;
import io.reprise.broker.model.publish.CommitOutcome;
import java.util.List;

/** The authorized, encoded messages of a work unit, and the deliveries that it acknowledges. */
record EncodedUnit(
        List<EncodedMessage> messages,
        List<EngineDelivery> acknowledgements,
        List<Consumption> consumed,
        PublishRight right,
        PublishRecorder recorder,
        boolean transacted) {
    Client publisher() {
        return new Client(recorder.client().name(), right.username());
    }

    /** Counts the outcome, and returns the deliveries of a rejected work unit to their consumers. */
    void settled(CommitOutcome outcome) {
        recorder.settled(outcome);
        if (outcome instanceof CommitOutcome.Rejected) {
            acknowledgements.forEach(EngineDelivery::settlingFailed);
        }
    }
}
