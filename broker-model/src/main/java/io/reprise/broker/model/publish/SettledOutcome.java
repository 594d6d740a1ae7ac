package io.reprise.broker.model.publish;

import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A {@link PendingOutcome} that is already complete. Immutable. */
record SettledOutcome(CommitOutcome outcome) implements PendingOutcome {
    @Override
    public CommitOutcome await() {
        return outcome;
    }

    @Override
    public void whenSettled(Executor executor, Consumer<CommitOutcome> listener) {
        executor.execute(() -> listener.accept(outcome));
    }

    @Override
    public void whenDecided(Executor executor, Consumer<CommitOutcome> listener) {
        whenSettled(executor, listener);
    }
}
