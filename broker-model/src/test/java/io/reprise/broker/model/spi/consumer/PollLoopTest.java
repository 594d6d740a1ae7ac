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
    void looksForTwiceTheTimeThatTheSendTookFromItsFourthWait() {
        looksIn(3, 50 * MILLISECOND, MILLISECOND);
        assertThat(loop.patienceNanos(nowNanos - COMMIT)).isZero();

        looksIn(2, 50 * MILLISECOND, MILLISECOND);

        assertThat(loop.patienceNanos(nowNanos - COMMIT)).isEqualTo(2 * COMMIT);
        assertThat(loop.patienceNanos(nowNanos - 900 * MILLISECOND)).isEqualTo(1_000 * MILLISECOND);
    }

    @Test
    void aConsumerThatIsAlwaysBusyUntilAfterTheSendLooksForASlowSendersNext() {
        looksIn(33, 50 * MILLISECOND, MILLISECOND);

        assertThat(loop.patienceNanos(nowNanos - COMMIT)).isEqualTo(50 * MILLISECOND + 3 * COMMIT);
    }

    @Test
    void aConsumerThatPollsAsSoonAsItIsToldOfASendDoesNot() {
        looksIn(20, 50 * MILLISECOND, MILLISECOND);
        looksIn(1, 50 * MILLISECOND, 50 * MICROSECOND);
        looksIn(12, 50 * MILLISECOND, MILLISECOND);

        assertThat(loop.patienceNanos(nowNanos - COMMIT)).isEqualTo(2 * COMMIT);
    }

    /** A worker that fetches the next step of its job must not wait for a further one. */
    @Test
    void aShortLoopNeverLooksForLong() {
        loop.took(nowNanos, MESSAGE);

        assertThat(looksIn(1, 300 * MILLISECOND, MILLISECOND)).containsExactly(1);
        assertThat(loop.patienceNanos(nowNanos - COMMIT)).isZero();
    }

    @Test
    void aConsumerThatHasBeenBehindSinceItsLastLookAddsItsTimeForAMessage() {
        looksIn(5, 50 * MILLISECOND, MILLISECOND);
        nowNanos += 50 * MILLISECOND;
        loop.took(nowNanos, MESSAGE);

        assertThat(looksIn(4, 50 * MILLISECOND, MILLISECOND)).containsExactly(4);
        assertThat(loop.patienceNanos(nowNanos - COMMIT)).isEqualTo(50 * MILLISECOND + COMMIT / 2 + 2 * COMMIT);

        looksIn(8, 50 * MILLISECOND, MILLISECOND);
        assertThat(loop.patienceNanos(nowNanos - COMMIT)).isEqualTo(2 * COMMIT);
    }

    @Test
    void aClientThatHasWorkedOnPushedMessagesHasBeenBehind() {
        loop.pushed();
        loop.sawFurtherSend(true);

        assertThat(looksIn(2, 50 * MILLISECOND, MILLISECOND)).containsExactly(2);
        assertThat(loop.expectsFurtherSend()).isTrue();
    }

    @Test
    void aBusyConsumerExpectsTheNextSendOfASlowSenderThatItHasSeen() {
        assertThat(expectsFurtherSendAfter(3, 1)).isFalse();

        loop.sawFurtherSend(true);

        assertThat(expectsFurtherSendAfter(3, 1)).isTrue();
        assertThat(expectsFurtherSendAfter(3, 1)).isTrue();
        assertThat(expectsFurtherSendAfter(3, 2)).as("of a batch").isFalse();
        assertThat(loop.outlivesSession()).isTrue();
    }

    @Test
    void aConsumerThatHasWaitedForEachMessageExpectsNoFurtherSend() {
        expectsFurtherSendAfter(3, 1);
        loop.sawFurtherSend(true);

        assertThat(looksIn(2, 50 * MILLISECOND, MILLISECOND)).containsExactly(2);
        assertThat(loop.expectsFurtherSend()).isFalse();
    }

    @Test
    void aConsumerThatPollsAsSoonAsItIsToldExpectsNoFurtherSendAlthoughItHasBeenBehind() {
        loop.took(nowNanos, MESSAGE);
        loop.sawFurtherSend(true);

        looksIn(1, 50 * MILLISECOND, 50 * MICROSECOND);

        assertThat(loop.expectsFurtherSend()).isFalse();
        assertThat(loop.patienceNanos(nowNanos - COMMIT)).isZero();
    }

    @Test
    void fetchingTheMessageThatALookHasLeftIsNotBeingBehind() {
        loop.sawFurtherSend(true);
        assertThat(expectsFurtherSendAfter(3, 1)).isTrue();

        assertThat(expectsFurtherSendAfter(1, 1)).isFalse();
    }

    @Test
    void aFastSenderOrAPauseEndsThatExpectation() {
        expectsFurtherSendAfter(3, 1);
        loop.sawFurtherSend(true);
        loop.sawFurtherSend(false);
        assertThat(expectsFurtherSendAfter(3, 1)).isFalse();

        loop.sawFurtherSend(true);
        nowNanos += 1_000 * MILLISECOND;
        assertThat(expectsFurtherSendAfter(3, 1)).isFalse();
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
    void outlivesASessionThatHasReceivedButGoesOnOnlyAfterASingleMessage() {
        loop.took(++nowNanos, null);
        assertThat(loop.outlivesSession()).isFalse();

        looksIn(1, 5 * MILLISECOND, MILLISECOND);
        assertThat(loop.outlivesSession()).isTrue();
        assertThat(looksIn(2, 5 * MILLISECOND, MILLISECOND)).as("the same loop").containsExactly(1, 2);

        assertThat(loop.outlivesSession()).isTrue();
        assertThat(looksIn(4, 5 * MILLISECOND, MILLISECOND)).as("a new loop").containsExactly(2, 3);
    }

    @Test
    void theOnlySendSinceAReceiveMayBeSentBackEvenAfterANullAndAPause() {
        assertThat(maySendBack(++nowNanos)).as("before any receive").isFalse();
        long earlierNanos = nowNanos;
        loop.took(++nowNanos, MESSAGE);
        nowNanos += 60_000 * MILLISECOND;
        loop.took(nowNanos, null);

        assertThat(maySendBack(nowNanos + 1)).isTrue();
        assertThat(maySendBack(nowNanos + 1, nowNanos + 2)).isFalse();
        assertThat(maySendBack(earlierNanos)).isFalse();
    }

    @Test
    void aLoopMaySendBackAsManyMessagesAsItHasReceived() {
        loop.took(nowNanos = 10, MESSAGE);
        loop.took(nowNanos = 20, MESSAGE);

        assertThat(maySendBack(11, 21)).isTrue();
        assertThat(maySendBack(11, 12, 21)).isFalse();
        assertThat(maySendBack(9, 21)).as("from before the loop").isFalse();
    }

    @Test
    void aRemoteClientsSendsMayArriveAfterLaterReceives() {
        loop.took(nowNanos = 10, MESSAGE);
        loop.took(nowNanos = 20, MESSAGE);
        assertThat(maySendBack(21, 22)).isFalse();

        assertThat(loop.mayBeSendingBack(new long[] {21, 22}, true)).isTrue();
        assertThat(loop.mayBeSendingBack(new long[] {21, 22, 23}, true)).isFalse();

        loop.took(nowNanos = 30, null);
        assertThat(loop.mayBeSendingBack(new long[] {31, 32}, true)).isFalse();
    }

    @Test
    void aPushedMessageIsReceivedWhenItIsAcknowledged() {
        loop.took(++nowNanos, MESSAGE);
        loop.pushed();
        assertThat(maySendBack(++nowNanos)).isFalse();

        loop.acknowledged();

        assertThat(maySendBack(++nowNanos)).isTrue();
    }

    private boolean maySendBack(long... sendNanos) {
        return loop.mayBeSendingBack(sendNanos, false);
    }

    @Test
    void countsBatchesUntilOneIsEmptyHoweverLongTheyTake() {
        for (int batch = 0; batch < 3; batch++) {
            loop.took(++nowNanos, MESSAGE);
            loop.took(++nowNanos, MESSAGE);
            nowNanos += 5_000 * MILLISECOND;
            loop.took(nowNanos, null);
        }
        assertThat(loop.batchesInARow()).isEqualTo(3);

        loop.took(++nowNanos, null);

        assertThat(loop.batchesInARow()).isZero();
    }

    /** A whole loop: it gets stored messages, and then finds sends on their way. */
    private boolean expectsFurtherSendAfter(int messages, int sends) {
        for (int message = 0; message < messages; message++) {
            nowNanos += 50 * MILLISECOND;
            loop.took(nowNanos, MESSAGE);
        }
        nowNanos += 50 * MILLISECOND;
        assertThat(loop.looks(nowNanos, nowNanos - MILLISECOND, nowNanos - MILLISECOND, sends))
                .isTrue();
        boolean expects = loop.expectsFurtherSend();
        loop.took(nowNanos, null);
        return expects;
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
