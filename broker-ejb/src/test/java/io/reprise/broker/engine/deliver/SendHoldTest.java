package io.reprise.broker.engine.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.spi.consumer.PollLoop;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SendHoldTest {
    private static final long MILLISECOND = Duration.ofMillis(1).toNanos();

    private long nowMillis;
    private final SendHold<String> hold = new SendHold<>(() -> nowMillis * MILLISECOND);

    @Test
    void anyNumberOfLoopsHoldTheSendersForANinthOfTheTime() {
        int heldMillis = 0;
        for (; nowMillis < 9_000; nowMillis++) {
            holdOf(new PollLoop(), "a", 10).begin();
            heldMillis += hold.holders("a").isEmpty() ? 0 : 1;
        }

        assertThat(heldMillis).isEqualTo(1_000);
    }

    @Test
    void aLoopHoldsOnlyItsOwnSendsAndOnlyUntilItEnds() {
        PollLoop first = new PollLoop();
        PollLoop second = new PollLoop();
        holdOf(first, "a", 10).begin();
        holdOf(second, "b", 10).begin();
        assertThat(hold.holders("a")).containsExactly(first);
        assertThat(hold.holders("c")).isEmpty();

        nowMillis = 5;
        holdOf(first, "a", 10).end();
        assertThat(hold.holders("a")).isEmpty();
        assertThat(hold.holders("b")).containsExactly(second);
        holdOf(second, "b", 10).end();

        nowMillis = 44;
        holdOf(first, "a", 10).begin();
        assertThat(hold.holders("a")).isEmpty();
        nowMillis = 45;
        holdOf(first, "a", 10).begin();
        assertThat(hold.holders("a")).containsExactly(first);
    }

    @Test
    void aStallDoesNotCauseALongHold() {
        holdOf(new PollLoop(), "a", 2_000).begin();

        nowMillis = 999;
        assertThat(hold.holders("a")).isNotEmpty();
        nowMillis = 1_000;
        assertThat(hold.holders("a")).isEmpty();
    }

    private PollLoop.Hold holdOf(PollLoop loop, String queue, long latencyMillis) {
        return hold.of(loop, queue::equals, latencyMillis * MILLISECOND);
    }
}
