package io.reprise.broker.engine.store;

import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Repeats work that lost against a concurrent writer. Galera aborts such work where a single server would make it wait. */
final class Conflicts {
    private static final int TRIES = 12;

    private Conflicts() {}

    static <T> T retry(Supplier<T> work) {
        return retry(SqlFailure::isDeadlock, work);
    }

    static <T> T retry(Predicate<RuntimeException> isConflict, Supplier<T> work) {
        try (Patience backoff = new Patience(new CountDownLatch(1))) {
            for (int tries = 1; ; tries++) {
                backoff.goOn();
                try {
                    return work.get();
                } catch (RuntimeException failure) {
                    if (!isConflict.test(failure) || tries == TRIES) {
                        throw failure;
                    }
                }
            }
        }
    }
}
