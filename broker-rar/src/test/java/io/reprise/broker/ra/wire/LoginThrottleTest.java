package io.reprise.broker.ra.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the throttle against a model of WildFly's lock-out: ten failures without a success or a pause of 30 minutes. */
class LoginThrottleTest {
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private LoginThrottle throttle =
            new LoginThrottle(WireSettings.read(Map.of()).loginBlockTime(), () -> now);
    private String validPassword = "secret";
    private Instant lastFailure = Instant.EPOCH;
    private int failures;
    private int mostFailures;

    private boolean realm(String password) {
        if (password.equals(validPassword)) {
            failures = 0;
            return true;
        }
        failures = now.isAfter(lastFailure.plus(Duration.ofMinutes(30))) ? 1 : failures + 1;
        lastFailure = now;
        mostFailures = Math.max(mostFailures, failures);
        throw new BrokerException(ErrorCode.UNAUTHORIZED, "wrong");
    }

    private boolean login(String password, String address) {
        try {
            return throttle.check("device", password, address, () -> realm(password));
        } catch (BrokerException refused) {
            assertThat(refused.code()).isEqualTo(ErrorCode.UNAUTHORIZED);
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 5", "1, 50, 5", "4, 1, 5", "9999, 1, 5", "9999, 1, 1700", "1, 1, 1700"})
    void aStalePasswordOrOneAddressNeverReachesTheLockOut(int passwords, int addresses, int pauseSeconds) {
        for (int attempt = 0; attempt < 2_000; attempt++) {
            assertThat(login("wrong" + attempt % passwords, "10.0.0." + attempt % addresses))
                    .isFalse();
            now = now.plusSeconds(pauseSeconds);
        }

        assertThat(mostFailures).isBetween(5, 6);
    }

    @Test
    void aBlockConcernsOneAddressAndEnds() {
        IntStream.range(0, 6).forEach(guess -> login("guess" + guess, "10.0.0.1"));

        assertThat(login("secret", "10.0.0.2")).isTrue();
        assertThat(login("secret", "10.0.0.1")).isFalse();
        now = now.plus(Duration.ofMinutes(31));
        assertThat(login("secret", "10.0.0.1")).isTrue();
    }

    @Test
    void aRefusedPasswordWorksOnceTheRealmHasIt() {
        assertThat(login("new", "10.0.0.1")).isFalse();

        validPassword = "new";

        assertThat(login("new", "10.0.0.1")).isTrue();
    }

    @Test
    void anOutageOfTheRealmIsNotAFailure() {
        login("secret ", "10.0.0.1");
        for (int attempt = 0; attempt < 20; attempt++) {
            assertThatThrownBy(() -> throttle.check("device", "secret ", "10.0.0.1", () -> {
                        throw new BrokerException(ErrorCode.VPN_STARTING, "The realm is down");
                    }))
                    .hasMessageContaining("down");
        }
    }

    @Test
    void aBlockTimeOfZeroTurnsItOff() {
        throttle = new LoginThrottle(Duration.ZERO, () -> now);

        IntStream.range(0, 11).forEach(attempt -> login("wrong", "10.0.0.1"));

        assertThat(failures).isEqualTo(11);
    }
}
