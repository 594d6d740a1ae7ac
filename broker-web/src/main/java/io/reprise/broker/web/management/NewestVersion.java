package io.reprise.broker.web.management;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.condition.PreconditionFailed;
import java.util.function.Supplier;

/** Retries a read-modify-write operation that loses to a concurrent change. Stateless. */
public final class NewestVersion {
    /** Every failed attempt means that a concurrent change succeeded. */
    private static final int ATTEMPTS = 1_000;

    private NewestVersion() {}

    /**
     * Runs the change, and retries it if another request changed or created the same object. Each attempt evaluates the
     * request's preconditions again.
     */
    public static <T> T on(Supplier<T> change) {
        for (int attempt = 1; ; attempt++) {
            try {
                return change.get();
            } catch (PreconditionFailed refusal) {
                throw refusal;
            } catch (BrokerException refusal) {
                boolean outrun =
                        refusal.code() == ErrorCode.VERSION_CONFLICT || refusal.code() == ErrorCode.ALREADY_EXISTS;
                if (!outrun || attempt == ATTEMPTS) {
                    throw refusal;
                }
            }
        }
    }
}
