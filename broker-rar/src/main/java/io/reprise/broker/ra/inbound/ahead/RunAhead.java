package io.reprise.broker.ra.inbound.ahead;

import io.reprise.broker.model.delivery.Delivery;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * How a bean gets its next message before a session's last one is on disk [ADR 57]. There are four ways of committing, one for each factory
 * method, and {@code RunnerFactory} chooses among them. A way lacks the parts that it does not need. A Dups-ok bean uses none, because its
 * settlement has batches of its own. Used by the session's thread.
 *
 * @param background stores a finished delivery while the session goes on
 * @param order keeps later deliveries behind those that are stored in the background
 * @param handover lets another session call the bean while this one waits
 */
public record RunAhead(
        BackgroundCommits background,
        CommitOrder order,
        @Nullable TurnHandover handover,
        CommitTimes.Timer timer) {

    /** For a settlement that commits in its own way, and so never starts the timer. */
    public static final RunAhead NONE = never(new CommitTimes(InstantSource.system()).newTimer());

    /** The session waits for each commit. */
    public static RunAhead never(CommitTimes.Timer timer) {
        return new RunAhead(BackgroundCommits.NONE, CommitOrder.NONE, null, timer);
    }

    /** For a bean's only session, with or without a transaction. */
    public static RunAhead inOrder(OrderedAcknowledgements acknowledgements, CommitTimes.Timer timer) {
        return new RunAhead(acknowledgements, acknowledgements, null, timer);
    }

    /** For one of several sessions without a transaction. */
    public static RunAhead inParallel(ParallelAcknowledgements acknowledgements, CommitTimes.Timer timer) {
        return new RunAhead(acknowledgements, CommitOrder.NONE, null, timer);
    }

    /** For one of several sessions with a transaction. */
    public static RunAhead withSpareSessions(TurnHandover handover, CommitTimes.Timer timer) {
        return new RunAhead(BackgroundCommits.NONE, CommitOrder.NONE, handover, timer);
    }

    /**
     * Whether the bean may get another message before this one's commit has ended. A repeated or suspect delivery can be a last attempt, which
     * the next message must not be able to use up by crashing the server. A replayed one can be part of a redo, which is serial.
     */
    static boolean mayPass(Delivery delivery) {
        return delivery.deliveryCount() == 1 && !delivery.doubted() && delivery.replay() == 0;
    }

    /** Called before a delivery is failed, so that the engine learns of successes and failures in their order. */
    public void beforeFailure() {
        background.beforeFailure();
        if (handover != null) {
            handover.beforeFailure();
        }
    }

    /** Called when a delivery is settled, whatever its outcome. */
    public void deliveryEnded() {
        if (handover != null) {
            handover.transactionEnded();
        }
        timer.stop();
    }
}
