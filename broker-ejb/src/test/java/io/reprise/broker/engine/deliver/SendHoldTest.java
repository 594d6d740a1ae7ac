package io.reprise.broker.engine.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SendHoldTest {
    private static final long MILLISECOND = Duration.ofMillis(1).toNanos();

    private final SendHold hold = new SendHold();
    private final long startNanos = System.nanoTime();

    @Test
    void aConsumerThatKeepsPollingHoldsTheSendersForANinthOfTheTime() {
        int heldMillis = 0;
        for (int millis = 0; millis < 3_600; millis++) {
            hold.begin(startNanos + millis * MILLISECOND, 10 * MILLISECOND);
            heldMillis += hold.isOn(startNanos + millis * MILLISECOND) ? 1 : 0;
        }

        assertThat(heldMillis).isEqualTo(400);
    }

    @Test
    void aStallDoesNotCauseALongHold() {
        hold.begin(startNanos, 2_000 * MILLISECOND);

        assertThat(hold.isOn(startNanos + 499 * MILLISECOND)).isTrue();
        assertThat(hold.isOn(startNanos + 500 * MILLISECOND)).isFalse();
    }
}
