package io.reprise.broker.engine.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientTurnsTest {
    private ClientTurns turns = new ClientTurns(false);
    private @Nullable String origin;
    private long nowNanos;

    @ParameterizedTest(name = "{0} to {1}, after a null: {2}")
    @CsvSource({
        "job, q, false, true",
        "other, q, false, true",
        "job, q, true, true",
        "other, q, true, false",
        "job, elsewhere, false, false"
    })
    void theSendAfterAnothersMessage(String body, String queue, boolean isAfterNull, boolean isSentBack) {
        receiveAnothers("job");
        turns.gotNull(isAfterNull ? "q" : "elsewhere");

        assertThat(send(queue, body)).isEqualTo(isSentBack);
    }

    @Test
    void aMessageFromATopicGoesBackToThatTopicOrToItsQueue() {
        Message published = Message.to(TopicName.of("t")).text("job").build();

        turns.received("q", published, nowNanos, true);
        assertThat(turns.sendsBack(published, true, nowNanos)).isTrue();
        turns.received("q", published, nowNanos, true);
        assertThat(send("q", "job")).isTrue();
    }

    @Test
    void aThreadSendsBackOnlyOneMessageForAReceive() {
        List.of("a", "b").forEach(this::receiveAnothers);

        assertThat(Stream.of("a", "b").map(body -> send("q", body))).containsExactly(true, false);
    }

    @Test
    void aBurstOfMovedMessagesIsNotSentBackEither() {
        for (String job : List.of("a", "b")) {
            receiveAnothers(job);
            send("parked", job);
        }

        assertThat(Stream.of("a", "b").map(body -> send("q", body))).containsExactly(true, false);
    }

    @Test
    void aThreadThatSkipsOthersMessagesUntilItFindsItsOwnTakesTurns() {
        send("q", "own");
        receiveAnothers("job");
        receive("q", "own");

        assertThat(send("q", "own")).isFalse();
    }

    @Test
    void aRemoteClientSendsBackWhatItGotAhead() {
        beRemote();
        List.of("a", "b").forEach(this::receiveAnothers);
        turns.gotNull("q");

        assertThat(Stream.of("new", "a", "b", "b").map(body -> send("q", body)))
                .containsExactly(false, true, true, false);
    }

    @Test
    void aRemoteClientKnowsAllItsOwnMessages() {
        beRemote();
        List.of("a", "b").forEach(body -> send("q", body));
        receive("q", "a");

        assertThat(send("q", "c")).isFalse();
    }

    @ParameterizedTest(name = "persistent: {0}, received after {1} ms, then {2}")
    @CsvSource({
        "false, 99, job, false",
        "false, 100, job, true",
        "false, 100, other, false",
        "true, 0, job, true",
        "true, 0, other, false"
    })
    void theSendAfterItsOwnMessage(boolean isPersistent, int millis, String body, boolean isSentBack) {
        assertThat(turns.sendsBack(message("q", "job"), !isPersistent, nowNanos))
                .isFalse();
        pass(millis);
        receive("q", "job");

        assertThat(send("q", body)).isEqualTo(isSentBack);
    }

    /** In release 1.5, a loop could get its own first message only in this way. */
    @Test
    void aReceiveThatWaitsForLongBeginsNoTurns() {
        send("q", "job");
        turns.received("q", message("q", "job"), nowNanos, false);

        assertThat(send("q", "job")).isTrue();
    }

    @ParameterizedTest(name = "{0} ms")
    @CsvSource({"999, false", "1000, true"})
    void laterTurnsMayBeSlower(int millis, boolean isSentBack) {
        assertThat(roundsUntilSentBack(2, round -> "m")).isEqualTo(2);
        send("q", "m");
        pass(millis);
        receive("q", "m");

        assertThat(send("q", "m")).isEqualTo(isSentBack);
    }

    @ParameterizedTest(name = "to {0}, {1} ms later")
    @CsvSource({"q, 2000", "other, 0"})
    void turnsBeginAnew(String queue, int millis) {
        assertThat(roundsUntilSentBack(2, round -> "m")).isEqualTo(2);
        pass(millis);
        send(queue, "m");
        pass(100);
        receive(queue, "m");

        assertThat(send(queue, "m")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a b c"})
    void messagesGoBackThroughAnotherQueue(String bodies) {
        List<String> jobs = List.of(bodies.split(" "));
        for (String job : jobs) {
            receiveAnothers(job);
            assertThat(send("retry", job)).isFalse();
        }
        turns.gotNull("q");

        for (String job : jobs) {
            receive("retry", job);
            assertThat(send("q", job)).isTrue();
        }
    }

    /** Until then, it cannot be told from a test that repeats its burst. */
    @Test
    void aThreadThatSendsBackWholeBatchesIsStoppedAfterAThousand() {
        List<String> jobs = List.of("a", "b", "c");
        int batches = 0;
        do {
            jobs.forEach(job -> receive("q", job));
            turns.gotNull("q");
        } while (jobs.stream().filter(job -> send("q", job)).count() < jobs.size() && ++batches < 5_000);

        assertThat(batches).isBetween(999, 1_000);
    }

    @Test
    void aLoopThatBeganWithItsOwnMessageEndsAfterAThousandRoundsAndThenBeginsAnew() {
        assertThat(roundsUntilSentBack(5_000, round -> "m")).isBetween(999, 1_001);
        assertThat(send("elsewhere", "m")).isFalse();
        assertThat(send("q", "m")).as("until it gets null").isTrue();

        turns.gotNull("q");
        receive("q", "m");

        assertThat(roundsUntilSentBack(5_000, round -> "m")).isBetween(999, 1_001);
    }

    @ParameterizedTest(name = "remote: {0}")
    @ValueSource(booleans = {false, true})
    void aLoopThatChangesItsMessageAndReportsEachRoundEndsToo(boolean isRemote) {
        if (isRemote) {
            beRemote();
        }
        int round = 0;
        while (round < 5_000 && !send("q", "attempt " + round)) {
            send("audit", "sent");
            receive("q", "attempt " + round++);
            send("audit", "failed");
        }

        assertThat(round).isBetween(1_000, 1_001);
    }

    /** Release 1.4 showed every such burst. */
    @Test
    void aThreadThatBeganWithItsOwnBurstIsNeverStopped() {
        List<String> jobs = List.of("a", "b", "c");
        for (int round = 0; round < 2_000; round++) {
            assertThat(jobs.stream().filter(job -> send("q", job))).isEmpty();
            jobs.forEach(job -> receive("q", job));
            turns.gotNull("q");
        }
    }

    @Test
    void aSendElsewhereDoesNotMakeItsOwnMessageAnothers() {
        send("q", "order 1");
        send("audit", "sent");
        receive("q", "order 1");

        assertThat(send("q", "order 2")).isFalse();
    }

    @Test
    void aSendElsewhereDoesNotMakeAnothersMessageItsOwn() {
        send("audit", "job");
        receiveAnothers("job");

        assertThat(send("q", "job")).isTrue();
    }

    @Test
    void aReceiveElsewhereDoesNotEndTheLoop() {
        receiveAnothers("job");
        receive("replies", "reply");

        assertThat(send("q", "job, attempt 2")).isTrue();
    }

    @ParameterizedTest(name = "{0} messages")
    @ValueSource(ints = {1, 100})
    void aRemoteClientSendsBackNoMoreThanItHasGot(int messages) {
        beRemote();
        IntStream.range(0, messages).forEach(i -> receiveAnothers("job " + i));

        assertThat(IntStream.range(0, 200).filter(i -> send("q", "child " + i))).hasSize(messages);
    }

    private int roundsUntilSentBack(int limit, IntFunction<String> body) {
        for (int round = 0; round < limit; round++) {
            if (send("q", body.apply(round))) {
                return round;
            }
            receive("q", body.apply(round));
        }
        return limit;
    }

    private void beRemote() {
        turns = new ClientTurns(true);
        origin = "amqp:1";
    }

    private void pass(int millis) {
        nowNanos += Duration.ofMillis(millis).toNanos();
    }

    private boolean send(String queue, String body) {
        return turns.sendsBack(message(queue, body), true, nowNanos);
    }

    private void receive(String queue, String body) {
        turns.received(queue, message(queue, body), nowNanos, true);
    }

    private void receiveAnothers(String body) {
        turns.received("q", Message.to(TopicName.queueTopic("q")).text(body).build(), nowNanos, true);
    }

    private Message message(String queue, String body) {
        return Message.to(TopicName.queueTopic(queue)).text(body).origin(origin).build();
    }
}
