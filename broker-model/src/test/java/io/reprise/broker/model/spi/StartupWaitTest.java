package io.reprise.broker.model.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class StartupWaitTest {
    private final AtomicInteger attempts = new AtomicInteger();
    private int advancingAttempts;

    /** Each attempt takes one second. */
    private final StartupWait startup = new StartupWait(
            Duration.ofSeconds(3),
            () -> Instant.ofEpochSecond(attempts.get()),
            () -> attempts.get() <= advancingAttempts);

    @Test
    void returnsOnceTheBrokerHasStarted() {
        startup.retry(failing(2, ErrorCode.VPN_STARTING));

        assertThat(attempts).hasValue(3);
    }

    @Test
    void givesUpAtTheDeadlineAndDoesNotWaitAgain() {
        Runnable neverStarts = failing(100, ErrorCode.VPN_STARTING);

        assertThatThrownBy(() -> startup.retry(neverStarts)).hasMessageContaining("startupTimeout PT3S: the cause");
        assertThat(attempts).hasValue(4);
        assertThatThrownBy(() -> startup.retry(neverStarts)).isInstanceOf(BrokerException.class);
        assertThat(attempts).hasValue(5);
    }

    @Test
    void theTimeoutCountsFromTheLastProgress() {
        advancingAttempts = 10;

        assertThatThrownBy(() -> startup.retry(failing(100, ErrorCode.VPN_STARTING)))
                .hasMessageContaining("no progress");
        assertThat(attempts).hasValue(13);
    }

    @Test
    void aTimeoutOfZeroNeverWaits() {
        StartupWait never = new StartupWait(Duration.ZERO, () -> Instant.EPOCH, () -> true);

        assertThatThrownBy(() -> never.retry(failing(1, ErrorCode.VPN_STARTING)))
                .hasMessageContaining("the cause");
    }

    @Test
    void doesNotRepeatAWrongPassword() {
        assertThatThrownBy(() -> startup.retry(failing(1, ErrorCode.UNAUTHORIZED)))
                .hasMessage("the cause");
    }

    private Runnable failing(int times, ErrorCode code) {
        return () -> {
            if (attempts.incrementAndGet() <= times) {
                throw new BrokerException(code, "the cause");
            }
        };
    }
}
