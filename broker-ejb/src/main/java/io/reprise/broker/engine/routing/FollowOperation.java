package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;

/**
 * Keeps a direct message's place behind the publishes that were put in before it [LOG.md L28]: it changes nothing, and when it is settled
 * the entry they are in is told to the live side, or they were refused.
 */
final class FollowOperation extends Operation {
    private final Acceptance acceptance;
    private final Message direct;
    private final Runnable then;
    private final Runnable lost;
    /** The committer's. */
    private boolean hasHadItsTurn;

    /**
     * @param then is run when it has had its turn
     * @param lost is run if it never has: there is no room to wait, or the end comes
     */
    FollowOperation(Message direct, Runnable then, Runnable lost, Acceptance acceptance, long timeoutMillis) {
        super(timeoutMillis);
        this.acceptance = acceptance;
        this.direct = direct;
        this.then = then;
        this.lost = lost;
    }

    String subject() {
        return direct.topic().text();
    }

    @Override
    protected int intakeKib() {
        return 1 + direct.sizeBytes() / 1024;
    }

    @Override
    protected void settled(CommitOutcome how) {
        (hasHadItsTurn ? then : lost).run();
    }

    /** A direct message is told live after what is before it in the intake; behind a publish that waits for room in the log it waits too. */
    @Override
    protected boolean decide(Draft draft) {
        if (!acceptance.waitsBehindParked(this)) {
            hasHadItsTurn = true;
            draft.include(this, Outcomes.DONE);
        }
        return true;
    }
}
