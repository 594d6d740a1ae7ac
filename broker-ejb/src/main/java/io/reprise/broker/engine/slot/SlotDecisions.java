package io.reprise.broker.engine.slot;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.model.publish.CommitOutcome;

/** Adds the result of a slot's transaction to the log entry being built. Called on the committer thread, and never refuses. */
public interface SlotDecisions {
    /** Places the unit's messages, and removes those that it acknowledges. */
    CommitOutcome commit(SlotUnit unit, Draft draft);

    /** Counts an attempt for each message that the work would have acknowledged, and offers it again. */
    void rollBack(PreparedWork work, Draft draft);
}
