package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.WorkUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Measures a session's {@link CommitTimes}. Each commit begins with one of two calls of its {@link RunAhead}. Used by one thread at a time. */
final class TimedRunAhead implements RunAhead {
    private final RunAhead target;
    private final CommitTimes times;
    private CommitTimes.@Nullable Kind committing;
    private long startMillis;
    private long previousEndMillis;

    TimedRunAhead(RunAhead target, CommitTimes times) {
        this.target = target;
        this.times = times;
        this.previousEndMillis = times.nowMillis();
    }

    @Override
    public boolean tryCommit(WorkUnit work) {
        begin(work.publishes().isEmpty() ? CommitTimes.Kind.ACKNOWLEDGES : CommitTimes.Kind.SENDS);
        return target.tryCommit(work);
    }

    @Override
    public boolean awaitPredecessors() {
        begin(CommitTimes.Kind.USES_DATABASE);
        return target.awaitPredecessors();
    }

    private void begin(CommitTimes.Kind kind) {
        if (committing == null) {
            committing = kind;
            startMillis = times.nowMillis();
        }
    }

    @Override
    public void transactionEnded() {
        target.transactionEnded();
        if (committing != null) {
            long endMillis = times.nowMillis();
            times.record(committing, previousEndMillis, startMillis, endMillis);
            previousEndMillis = endMillis;
            committing = null;
        }
    }

    @Override
    public boolean admitsNext() {
        return target.admitsNext();
    }

    @Override
    public void beforeFailure() {
        target.beforeFailure();
    }

    @Override
    public void repeat(List<Delivery> deliveries) {
        target.repeat(deliveries);
    }

    @Override
    public boolean repeatsUncounted() {
        return target.repeatsUncounted();
    }

    @Override
    public boolean hasUnconfirmed() {
        return target.hasUnconfirmed();
    }

    @Override
    public void close() {
        target.close();
    }
}
