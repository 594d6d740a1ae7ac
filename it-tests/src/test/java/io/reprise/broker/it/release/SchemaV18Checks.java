package io.reprise.broker.it.release;

import static io.reprise.broker.it.release.SampleData.message;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.history.MessageHistory;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tests for a database of schema V18 or later. */
abstract class SchemaV18Checks extends SchemaV12Checks {
    SchemaV18Checks(String vpnName) {
        super(vpnName);
    }

    @Test
    void givesAGroupToOneSessionAtATime() {
        try (ConsumerFlow first = bind("groups");
                ConsumerFlow second = bind("groups")) {
            assertThat(text(SampleData.next(first.openSession()).message())).isEqualTo("a1");
            assertThat(text(SampleData.next(second.openSession()).message())).isEqualTo("b1");
        }
    }

    @Test
    void replacesAStoredLastValue() {
        publish(SchemaV18Data.quote("a", "a2"));

        assertThat(texts("quotes", 2)).containsExactly("b2", "a2");
    }

    @Test
    void remembersTheDuplicateIdsOfAConsumedMessageAndOfABranchWithALongQualifier() {
        vpn.commitPrepared(SchemaV18Data.LONG_BRANCH).orThrow();

        publish(SchemaV18Data.withDuplicateId("consumed", "again"));
        publish(SchemaV18Data.withDuplicateId("prepared", "again"));

        assertThat(texts("unique", 1)).containsExactly("prepared");
    }

    @Test
    void cancelsTheScheduledMessageAndDoesNotReplayTheOneThatItReplaced() {
        assertThat(statistics("scheduled").delayedMsgCount()).isOne();

        publish(message("scheduled/1", "").property("JMS_Reprise_CancelScheduled", "invoice"));
        assertThat(statistics("scheduled").spooledMsgCount()).isZero();

        publish(message("scheduled/1", "due"));
        replay.start(caller, QUEUE, "scheduled", ReplayRequest.from(new ReplayStart.Beginning()));
        assertThat(texts("scheduled", 1)).containsExactly("due");
    }

    @Test
    void deliversTheStreamedBody() {
        try (ConsumerFlow flow = bind("streamed")) {
            assertThat(text(SampleData.next(flow.openSession()).message())).isEqualTo(SchemaV18Data.STREAMED_TEXT);
        }
    }

    @Test
    void appliesTheDivert() {
        publish(message("source", "copy"));

        assertThat(texts("diverted", 1)).containsExactly("copy");
    }

    @Test
    void finishesTheReplayWithItsSelectorAndThenDeliversTheKeptBacklog() {
        Stream<String> events =
                IntStream.rangeClosed(SampleData.REPLAYED, SampleData.LOGGED).mapToObj(i -> "event " + i);
        List<String> expected = Stream.concat(events, Stream.of("kept")).toList();
        assertThat(replay.status(caller, QUEUE, "selective").state()).isEqualTo(ReplayState.ACTIVE);

        assertThat(texts("selective", expected.size())).isEqualTo(expected);

        await().until(() -> replay.status(caller, QUEUE, "selective").state() == ReplayState.COMPLETE);
    }

    @Test
    void keepsTheExceptionAndTheHistoryOfADeadLetter() {
        assertThat(administration.messages(QUEUE, "failures").after(0, 1).get(0).lastFailure())
                .contains(SchemaV18Data.FAILURE);
        assertThat(administration
                        .messageHistory(MessageHistoryQuery.correlationId("refund-1"))
                        .histories())
                .map(MessageHistory::summary)
                .containsExactly("Published, failed twice, dead-lettered");
    }

    @Test
    void foldsTheSlotThatAnApplicationCommitted() {
        assertThat(texts("shared", 1)).containsExactly("reply");
    }

    private void publish(MessageBuilder message) {
        vpn.commit(WorkUnit.publishing(message.build())).orThrow();
    }

    List<String> texts(String queue, int expected) {
        return drain(queue, expected).stream()
                .map(Delivery::message)
                .map(ReleasedDataTest::text)
                .toList();
    }
}
