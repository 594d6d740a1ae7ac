package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.access.PublishRight;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.model.publish.CommitOutcome;
import java.util.List;

/** The authorized, encoded messages of a unit of work, and its deliveries, which have begun settling. */
record EncodedUnit(
        List<EncodedMessage> messages,
        List<EngineDelivery> acknowledgements,
        PublishRight right,
        PublishRecorder recorder) {
    /** Counts the outcome, and returns the deliveries of a rejected unit to their consumers. */
    void settled(CommitOutcome outcome) {
        recorder.settled(outcome);
        if (outcome instanceof CommitOutcome.Rejected) {
            acknowledgements.forEach(EngineDelivery::settlingFailed);
        }
    }
}
