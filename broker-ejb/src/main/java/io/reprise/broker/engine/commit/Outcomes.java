package io.reprise.broker.engine.commit;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.CommitOutcome.Unknown;

/** Commit outcomes that several classes use. */
public final class Outcomes {
    /** The outcome of a successful operation that stored no message. */
    public static final CommitOutcome DONE = new Stored(0, 0);

    private Outcomes() {}

    static Rejected timedOutInQueue(long millis) {
        return new Rejected(
                ErrorCode.BACK_PRESSURE, "not stored: still queued after publishTimeout, " + millis + " ms");
    }

    static Unknown unknownAfter(long millis) {
        return new Unknown("being stored, but the database did not answer within publishTimeout, " + millis + " ms");
    }

    public static Rejected unknownBranch(Object branch) {
        return new Rejected(ErrorCode.XA_UNKNOWN_BRANCH, "no prepared branch " + branch);
    }
}
