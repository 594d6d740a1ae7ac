package io.reprise.broker.model.spi.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.delivery.Delivery;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PollLoopTest {
    private static final long MICROSECOND = 1_000;
    private static final long MILLISECOND = 1_000_000;
    private static final long COMMIT = 2 * MILLISECOND;
    private static final Delivery MESSAGE = (Delivery) Proxy.newProxyInstance(
            Delivery.class.getClassLoader(), new Class<?>[] {Delivery.class}, (self, method, arguments) -> null);

    private long nowNanos = 1;
    private final PollLoop loop = new PollLoop(() -> nowNanos);

    @Test
    void looksAtItsSecondReceiveAndThenMoreRarely() {
        assertThat(looksIn(800, 5 * MILLISECOND, MILLISECOND))
                .containsExactly(2, 3, 5, 9, 17, 33, 65, 129, 257, 513, 769);
    }

    @Test
    void doesNotLookWhileASendFromBeforeTheLoopIsOnItsWay() {
        assertThat(looksIn(2, 5 * MILLISECOND, 10 * MILLISECOND)).isEmpty();
    }

    @Test
    void looksForTwiceTheTimeThatTheSendTook() {
        looksIn(2, 50 * MILLISECOND, MILLISECOND);

        assertThat(loop.patienceNanos(nowNanos - COMMIT)).isEqualTo(2 * COMMIT);
        assertThat(loop.patienceNanos(nowNanos - 900 * MILLISECOND)).isEqualTo(1_000 * MILLISECOND);
    }

    @Test
    void aConsumerThatIsAlwaysBusyUntilAfterTheSendLooksForASlowSendersNext() {
        looksIn(33, 50 * MILLISECOND, MILLISECOND);

        assertThat(loop.patienceNanos(nowNanos - COMMIT)).isEqualTo(2 * (50 * MILLISECOND + COMMIT));
    }

    @Test
    void aConsumerThatPollsAsSoonAsItIsToldOfASendDoesNot() {
        looksIn(20, 50 * MILLISECOND, MILLISECOND);
        looksIn(1, 50 * MILLISECOND, 50 * MICROSECOND);
        looksIn(12, 50 * MILLISECOND, MILLISECOND);

        assertThat(loop.patienceNanos(nowNanos - COMMIT)).isEqualTo(2 * COMMIT);
    }

    @Test
    void aConsumerThatHasBeenBehindLooksForTwiceItsTimeForAMessage() {
        for (int message = 0; message < 3; message++) {
            nowNanos += 50 * MILLISECOND;
            loop.took(nowNanos, MESSAGE);
        }

        assertThat(looksIn(1, 50 * MILLISECOND, MILLISECOND)).containsExactly(1);
        assertThat(loop.patienceNanos(nowNanos - COMMIT)).isEqualTo(100 * MILLISECOND);
    }

    @Test
    void pushedMessagesKeepALoopGoingButBeginNone() {
        loop.pushed();
        assertThat(looksIn(1, 5 * MILLISECOND, MILLISECOND)).isEmpty();

        for (int message = 0; message < 3; message++) {
            nowNanos += 900 * MILLISECOND;
            loop.pushed();
        }

        assertThat(looksIn(1, 5 * MILLISECOND, MILLISECOND)).containsExactly(1);
    }

    @Test
    void aReceiveThatAPushedMessageHasAnsweredBeginsALoop() {
        loop.answered();

        assertThat(looksIn(1, 5 * MILLISECOND, MILLISECOND)).containsExactly(1);
    }

    @Test
    void aPauseBeginsANewLoop() {
        assertThat(looksIn(70, 1_100 * MILLISECOND, MILLISECOND)).isEmpty();
    }

    @Test
    void aReceiveThatGetsNothingEndsTheLoop() {
        looksIn(6, 5 * MILLISECOND, MILLISECOND);

        loop.took(++nowNanos, null);

        assertThat(looksIn(4, 5 * MILLISECOND, MILLISECOND)).containsExactly(2, 3);
    }

    @Test
    void theLaterTakesOfAReceiveNeitherCountNorEndTheLoop() {
        looksIn(2, 5 * MILLISECOND, MILLISECOND);
        long startNanos = nowNanos - COMMIT;

        assertThat(loop.looks(startNanos, startNanos, startNanos, 1)).isFalse();
        loop.took(startNanos, null);

        assertThat(looksIn(3, 5 * MILLISECOND, MILLISECOND)).containsExactly(1, 3);
    }

    @Test
    void outlivesOnlyASessionThatHasReceivedOnce() {
        looksIn(1, 5 * MILLISECOND, MILLISECOND);
        assertThat(loop.outlivesSession()).isTrue();

        looksIn(2, 5 * MILLISECOND, MILLISECOND);
        assertThat(loop.outlivesSession()).isFalse();

        looksIn(1, 5 * MILLISECOND, MILLISECOND);
        loop.took(++nowNanos, null);
        assertThat(loop.outlivesSession()).isFalse();
    }

    /** Each receive follows a pause, finds one send of the given age on its way, and gets its message. Returns their numbers, from 1. */
    private List<Integer> looksIn(int receives, long pauseNanos, long ageNanos) {
        return IntStream.rangeClosed(1, receives)
                .filter(number -> {
                    nowNanos += pauseNanos;
                    long startNanos = nowNanos;
                    boolean looks = loop.looks(startNanos, startNanos - ageNanos, startNanos - ageNanos, 1);
                    nowNanos += COMMIT;
                    loop.took(startNanos, MESSAGE);
                    return looks;
                })
                .boxed()
                .toList();
    }
}
