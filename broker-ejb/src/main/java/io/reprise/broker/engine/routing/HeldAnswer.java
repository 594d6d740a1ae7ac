package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.deliver.SendHold;
import io.reprise.broker.engine.deliver.UnappliedSends.Send;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.PendingOutcomeSpi;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Delays the admission of a non-persistent send that a {@link SendHold} applies to. The send itself goes its usual way. Thread-safe. */
record HeldAnswer(PendingOutcome answer, Send send) implements PendingOutcomeSpi {
    static PendingOutcome ifHeld(PendingOutcome answer, @Nullable Send send) {
        return send != null && send.isHeld() ? new HeldAnswer(answer, send) : answer;
    }

    @Override
    public CommitOutcome await() {
        CommitOutcome outcome = answer.await();
        if (outcome instanceof CommitOutcome.Admitted) {
            send.released().join();
        }
        return outcome;
    }

    @Override
    public void whenSettled(Executor executor, Consumer<CommitOutcome> listener) {
        answer.whenSettled(Runnable::run, delayed(executor, listener));
    }

    @Override
    public void whenDecided(Executor executor, Consumer<CommitOutcome> listener) {
        answer.whenDecided(Runnable::run, delayed(executor, listener));
    }

    private Consumer<CommitOutcome> delayed(Executor executor, Consumer<CommitOutcome> listener) {
        return outcome -> {
            Runnable tell = () -> listener.accept(outcome);
            if (outcome instanceof CommitOutcome.Admitted) {
                var unused = send.released().thenRunAsync(tell, executor);
            } else {
                executor.execute(tell);
            }
        };
    }
}
