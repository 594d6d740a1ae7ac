package io.reprise.broker.engine.store;

import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Repeats work that lost against a concurrent writer. Galera aborts such work where a single server would make it wait. */
final class Conflicts {
    private static final int MAX_ATTEMPTS = 12;

    private Conflicts() {}

    static <T> T retry(Supplier<T> work) {
        return retry(SqlFailure::isDeadlock, work);
    }

    static <T> T retry(Predicate<RuntimeException> isConflict, Supplier<T> work) {
        try (RetryBackoff backoff = new RetryBackoff(new CountDownLatch(1))) {
            for (int tries = 1; ; tries++) {
                backoff.awaitNextAttempt();
                try {
                    return work.get();
                } catch (RuntimeException failure) {
                    if (!isConflict.test(failure) || tries == MAX_ATTEMPTS) {
                        throw failure;
                    }
                }
            }
        }
    }
}
