package io.reprise.broker.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ReplayCommandsTest {
    @RegisterExtension
    private final MockBroker broker = new MockBroker();

    private static String state(String state, boolean caughtUp, int unconsumed) {
        return "{\"data\": {\"replayStartCount\": 1, \"replayState\": \"" + state + "\", \"replayCaughtUp\": "
                + caughtUp + ", \"replayUnconsumedMsgCount\": " + unconsumed
                + ", \"lastReplayFailureReason\": \"REPLAY_MESSAGE_REJECTED\", \"lastReplayFailureDetail\": \"Message 2 is large.\"}}";
    }

    private void answer(String... bodies) {
        Iterator<String> next = List.of(bodies).iterator();
        broker.answer("/", 200, request -> next.next());
    }

    @Test
    void aDiscardIsLimitedToWhatTheDryRunCounted() {
        answer(
                "{\"data\": {\"removedMsgCount\": 20, \"discardCheck\": \"c\", \"discardThroughMsgId\": 77}}",
                "{\"data\": {}}");

        broker.run(0, "replay start q --no-keep-backlog --yes");

        assertThat(broker.requests().get(1).body())
                .contains("\"keepBacklog\":false", "\"discardThroughMsgId\":77", "\"discardCheck\":\"c\"");
    }

    @Test
    void waitGoesOnAfterTheReplayIsComplete() {
        answer(state("complete", false, 0), state("complete", true, 0));

        assertThat(broker.run(0, "replay wait q")).contains("have caught up");
        assertThat(broker.requests()).hasSize(2);
    }

    @Test
    void waitFailsIfAMessageWasNotConsumed() {
        answer(state("complete", true, 2));

        assertThat(broker.run(1, "replay wait q")).contains("missed 2 messages", "dead list");
    }

    @Test
    void waitFailsWithTheReplay() {
        answer(state("failed", false, 0));

        assertThat(broker.run(1, "replay wait q")).contains("REPLAY_MESSAGE_REJECTED Message 2 is large.");
    }

    @Test
    void waitFailsWithoutAReplay() {
        answer("{\"data\": {\"replayStartCount\": 0, \"replayState\": \"n/a\"}}");

        assertThat(broker.run(1, "replay wait q")).contains("has had no replay");
    }

    @Test
    void aMessageThatIsTooLargeStopsTheCommandAfterTheDryRun() {
        answer("{\"data\": {\"rejection\": \"Message 2 has 9 bytes\"}}");

        assertThat(broker.run(1, "replay start q")).contains("would fail", "Message 2 has 9 bytes");
    }

    @Test
    void aStartBeforeTheLogNeedsAcceptGapUnlessItIsAnAge() {
        broker.answerSemp(
                "action/",
                "{'hasGap':true,'unloggedBeforeTime':1700000000,'fromTime':1700000005,'summary':'It lacks some.'}");

        assertThat(broker.run(1, "replay start q --from 1600000000")).contains("It lacks some. Add --accept-gap");
        assertThat(broker.run(0, "replay start q --from 7d")).contains("lacks what was published before then");

        assertThat(broker.requests().get(2).body()).isEqualTo("{\"fromTime\":1700000005}");
    }

    @Test
    void aWaitUsesOnlyWhatAClientMayCall() {
        answer("{\"data\": {}}", "{\"data\": {}}", state("complete", true, 0));

        broker.run(0, "replay start q --wait");

        assertThat(broker.requests())
                .map(request -> request.uri().getPath())
                .allMatch(path -> path.matches(".*/q/(startReplay|replayStatus)"));
    }
}
