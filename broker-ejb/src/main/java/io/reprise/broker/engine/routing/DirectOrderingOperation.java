package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.memory.MessageMemory;

/**
 * Keeps a direct message behind the publishes that were queued before it [LOG.md L28]. It changes no state. By the time
 * it is settled, those publishes have been passed on for subscribers without a queue, or rejected.
 */
final class DirectOrderingOperation extends Operation {
    private final PublishAcceptor acceptor;
    private final Message direct;
    private final Runnable onReady;
    private final Runnable onLost;
    /** Used only by the committer thread. */
    private boolean released;

    /**
     * @param onReady runs when the earlier publishes have been decided
     * @param onLost runs instead if there is no room to wait, or the VPN stops first
     */
    DirectOrderingOperation(
            Message direct, Runnable onReady, Runnable onLost, PublishAcceptor acceptor, long timeoutMillis) {
        super(timeoutMillis);
        this.acceptor = acceptor;
        this.direct = direct;
        this.onReady = onReady;
        this.onLost = onLost;
    }

    String subject() {
        return direct.topic().text();
    }

    @Override
    protected int intakeKib() {
        return 1 + MessageMemory.bytes(direct) / 1024;
    }

    @Override
    protected void onSettled(CommitOutcome outcome) {
        (released ? onReady : onLost).run();
    }

    /**
     * Releases the direct message after the operations ahead of it in the commit queue. If one of them waits until the
     * replay log has room, this one waits too.
     */
    @Override
    protected boolean decide(Draft draft) {
        if (!acceptor.parkIfBehindParked(this)) {
            released = true;
            draft.directTopics().add(subject());
            draft.include(this, Outcomes.DONE);
        }
        return true;
    }
}
