package io.reprise.broker.engine.slot;

import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.work.Uninterruptibly;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** An outcome that {@link SlotLeases} completes. Only {@link #await} has a time limit. Thread-safe. */
record FutureOutcome(CompletableFuture<CommitOutcome> future, long timeoutMillis) implements PendingOutcome {
    @Override
    public CommitOutcome await() {
        return Uninterruptibly.awaitDone(future, TimeUnit.MILLISECONDS.toNanos(timeoutMillis))
                ? future.join()
                : new CommitOutcome.Unknown(
                        "The slot was not resolved within publishTimeout, " + timeoutMillis + " ms");
    }

    @Override
    public void whenSettled(Executor executor, Consumer<CommitOutcome> listener) {
        var unused = future.thenAccept(result -> executor.execute(() -> listener.accept(result)));
    }

    @Override
    public void whenDecided(Executor executor, Consumer<CommitOutcome> listener) {
        whenSettled(executor, listener);
    }
}
