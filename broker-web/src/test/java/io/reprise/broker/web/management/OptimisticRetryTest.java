package io.reprise.broker.web.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.condition.PreconditionFailed;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a change is retried after a concurrent modification, and after no other failure. */
class OptimisticRetryTest {
    private int attempts;

    private Supplier<String> failingChange(int times, RuntimeException failure) {
        return () -> {
            if (++attempts <= times) {
                throw failure;
            }
            return "changed";
        };
    }

    @ParameterizedTest
    @EnumSource(
            value = ErrorCode.class,
            names = {"VERSION_CONFLICT", "ALREADY_EXISTS"})
    void retriesAfterRepeatedConflicts(ErrorCode conflictCode) {
        String outcome =
                OptimisticRetry.run(failingChange(999, new BrokerException(conflictCode, "another was quicker")));

        assertThat(outcome).isEqualTo("changed");
    }

    @Test
    void givesUpAfterAThousandConflicts() {
        BrokerException conflict = new BrokerException(ErrorCode.VERSION_CONFLICT, "another was quicker");

        assertThatThrownBy(() -> OptimisticRetry.run(failingChange(Integer.MAX_VALUE, conflict)))
                .isSameAs(conflict);
        assertThat(attempts).isEqualTo(1_000);
    }

    @ParameterizedTest
    @CsvSource({"NOT_FOUND", "INVALID_PARAMETER", "DATABASE_UNAVAILABLE", "VPN_DOWN"})
    void otherErrorsAreNotRetried(ErrorCode code) {
        BrokerException failure = new BrokerException(code, "no");

        assertThatThrownBy(() -> OptimisticRetry.run(failingChange(1, failure))).isSameAs(failure);
    }

    @Test
    void failedPreconditionIsNotRetried() {
        RuntimeException failure = new PreconditionFailed("changed meanwhile");

        assertThatThrownBy(() -> OptimisticRetry.run(failingChange(1, failure))).isSameAs(failure);
    }
}
