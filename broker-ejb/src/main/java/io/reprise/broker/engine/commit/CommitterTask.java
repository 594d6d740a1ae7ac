package io.reprise.broker.engine.commit;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads or copies state on the committer thread, between two entries. The task must be short, and must not run
 * application code.
 */
final class CommitterTask extends Operation {
    private final Runnable task;

    CommitterTask(Runnable task, long timeoutMillis) {
        super(timeoutMillis);
        this.task = task;
    }

    void run() {
        task.run();
    }

    /** Holds the result of a task. */
    static final class Result<T> {
        private final Supplier<T> supplier;
        private @Nullable T value;

        Result(Supplier<T> supplier) {
            this.supplier = supplier;
        }

        void compute() {
            value = supplier.get();
        }

        /** Returns the value after the task has run, or throws the task's failure. */
        T get(CommitOutcome outcome) {
            outcome.orThrow();
            T computed = value;
            if (computed == null) {
                throw new BrokerException(ErrorCode.VPN_DOWN, "not computed");
            }
            return computed;
        }
    }

    /** Never shares an entry with other operations. */
    @Override
    protected boolean decide(Draft draft) {
        return false;
    }
}
