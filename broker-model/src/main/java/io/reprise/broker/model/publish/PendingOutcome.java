package io.reprise.broker.model.publish;

import io.reprise.broker.model.error.BrokerException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** An outcome to come. Thread-safe. */
public interface PendingOutcome {
    /** One that was there at once. */
    static PendingOutcome of(CommitOutcome outcome) {
        return new SettledOutcome(outcome);
    }

    /** The outcome of work that had nothing to store. */
    static PendingOutcome done() {
        return of(new CommitOutcome.Stored(0, 0));
    }

    /** The outcome of work that was refused before it reached the log. */
    static PendingOutcome refused(BrokerException cause) {
        return of(new CommitOutcome.Rejected(cause.code(), String.valueOf(cause.getMessage())));
    }

    /** Waits for it, at most {@code publishTimeout}; past that the unit is withdrawn if it can be, else it is unknown. */
    CommitOutcome await();

    /**
     * Has {@code listener} called once, through {@code executor}, when it is settled. The broker's own threads only hand it
     * to the executor; an executor that refuses loses the call. There may be several listeners. The time limit of {@link #await} applies.
     */
    void whenSettled(Executor executor, Consumer<CommitOutcome> listener);

    /** Like {@link #whenSettled} without the time limit, for cleanup that needs the final outcome. */
    default void whenDecided(Executor executor, Consumer<CommitOutcome> listener) {
        whenSettled(executor, listener);
    }
}
