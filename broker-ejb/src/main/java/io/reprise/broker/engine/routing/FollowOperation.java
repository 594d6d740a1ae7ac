package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;

/**
 * Keeps a direct message behind the publishes that were queued before it [LOG.md L28]. It changes no state. By the time
 * it is settled, those publishes have been reported to the live engine or rejected.
 */
final class FollowOperation extends Operation {
    private final Acceptance acceptance;
    private final Message direct;
    private final Runnable then;
    private final Runnable lost;
    /** Used only by the committer thread. */
    private boolean hasHadItsTurn;

    /**
     * @param onReady runs when the earlier publishes have been decided
     * @param onLost runs instead if there is no room to wait, or the VPN stops first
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

    /**
     * Releases the direct message after the operations ahead of it in the intake. If one of them is parked until the
     * replay log has room, this one is parked too.
     */
    @Override
    protected boolean decide(Draft draft) {
        if (!acceptance.waitsBehindParked(this)) {
            hasHadItsTurn = true;
            draft.include(this, Outcomes.DONE);
        }
        return true;
    }
}
