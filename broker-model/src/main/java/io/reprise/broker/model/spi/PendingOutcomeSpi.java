package io.reprise.broker.model.spi;

import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** {@link PendingOutcome} without default methods. The product implements this interface instead. */
public interface PendingOutcomeSpi extends PendingOutcome {
    @Override
    void whenDecided(Executor executor, Consumer<CommitOutcome> listener);
}
