package io.reprise.broker.model.publish;

import io.reprise.broker.model.error.BrokerException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A future for a {@link CommitOutcome}. Thread-safe. */
public interface PendingOutcome {
    /** Returns an already completed instance. */
    static PendingOutcome of(CommitOutcome outcome) {
        return new SettledOutcome(outcome);
    }

    /** Returns the outcome of work that had nothing to store. */
    static PendingOutcome done() {
        return of(new CommitOutcome.Stored(0, 0));
    }

    /** Returns the outcome of work that was rejected before it was queued for commit. */
    static PendingOutcome refused(BrokerException cause) {
        return of(new CommitOutcome.Rejected(cause.code(), String.valueOf(cause.getMessage())));
    }

    /**
     * Waits up to {@code publishTimeout} for the outcome. On timeout the submitted {@link WorkUnit} is cancelled if it
     * is still queued; otherwise the outcome is unknown.
     */
    CommitOutcome await();

    /**
     * Calls {@code listener} once on {@code executor} when the outcome is available. The broker's threads never run the
     * listener themselves, so the call is lost if the executor rejects it. Several listeners may be added. The time
     * limit of {@link #await} applies.
     */
    void whenSettled(Executor executor, Consumer<CommitOutcome> listener);

    /** Like {@link #whenSettled} without the time limit, for cleanup that needs the final outcome. */
    void whenDecided(Executor executor, Consumer<CommitOutcome> listener);
}
