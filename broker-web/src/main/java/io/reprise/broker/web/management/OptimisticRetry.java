package io.reprise.broker.web.management;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.condition.PreconditionFailed;
import java.util.function.Supplier;

/** Retries a read-modify-write operation that loses to a concurrent change. Stateless. */
public final class OptimisticRetry {
    /** The limit can be high, because every failed attempt means that a concurrent change succeeded. */
    private static final int MAX_ATTEMPTS = 1_000;

    private OptimisticRetry() {}

    /** Runs the change, and retries it after a concurrent change. Each attempt rechecks the preconditions. */
    public static <T> T run(Supplier<T> change) {
        for (int attempt = 1; ; attempt++) {
            try {
                return change.get();
            } catch (PreconditionFailed e) {
                throw e;
            } catch (BrokerException e) {
                boolean conflict = e.code() == ErrorCode.VERSION_CONFLICT || e.code() == ErrorCode.ALREADY_EXISTS;
                if (!conflict || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }
}
