package io.reprise.broker.engine.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class OpeningWaitTest {
    private static final Duration STEP = Duration.ofSeconds(30);

    private final SettableClock clock = new SettableClock();
    private int checks;

    /** Each check takes half a minute. */
    private OpeningWait failing(int times, ErrorCode code, boolean advancing) {
        return new OpeningWait(
                vpn -> {
                    clock.advance(STEP);
                    if (++checks <= times) {
                        throw new BrokerException(code, "not open");
                    }
                },
                () -> advancing,
                clock);
    }

    @Test
    void waitsUntilTheVpnHasOpened() {
        failing(4, ErrorCode.VPN_STARTING, true).await("default");

        assertThat(checks).isEqualTo(5);
    }

    @Test
    void doesNotWaitForAVpnThatDoesNotExist() {
        failing(Integer.MAX_VALUE, ErrorCode.NOT_FOUND, true).await("other");

        assertThat(checks).isOne();
    }

    @Test
    void allCallsShareOneMinuteWithoutProgress() {
        OpeningWait opening = failing(Integer.MAX_VALUE, ErrorCode.VPN_STARTING, false);

        opening.await("default");
        assertThat(checks).isEqualTo(3);

        opening.await("default");
        assertThat(checks).isEqualTo(4);
    }

    @Test
    void aStartThatAdvancesForEverIsAwaitedForAtMostFourMinutes() {
        OpeningWait opening = failing(Integer.MAX_VALUE, ErrorCode.VPN_STARTING, true);

        opening.await("default");
        opening.await("default");

        assertThat(STEP.multipliedBy(checks)).isBetween(Duration.ofMinutes(3), Duration.ofMinutes(4));
    }
}
