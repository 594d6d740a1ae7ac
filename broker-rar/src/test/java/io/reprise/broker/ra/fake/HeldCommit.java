package io.reprise.broker.ra.fake;

import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A submitted work unit that reaches the engine only when it is awaited. Thread-safe. */
final class HeldCommit implements PendingOutcome {
    private final Supplier<CommitOutcome> commit;
    private final CompletableFuture<CommitOutcome> outcome = new CompletableFuture<>();

    HeldCommit(Supplier<CommitOutcome> commit) {
        this.commit = commit;
    }

    @Override
    public synchronized CommitOutcome await() {
        if (!outcome.isDone()) {
            outcome.complete(commit.get());
        }
        return outcome.join();
    }

    @Override
    public void whenSettled(Executor executor, Consumer<CommitOutcome> listener) {
        var unused = outcome.thenAcceptAsync(listener, executor);
    }

    @Override
    public void whenDecided(Executor executor, Consumer<CommitOutcome> listener) {
        whenSettled(executor, listener);
    }
}
