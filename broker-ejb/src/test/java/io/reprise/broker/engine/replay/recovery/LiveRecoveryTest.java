package io.reprise.broker.engine.replay.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.NumberedSender;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recoveries while a sender publishes to a recovered queue. */
class LiveRecoveryTest extends RecoveryFixture {
    private final NumberedSender sender = new NumberedSender(text -> publish("q", text));

    @Test
    void theLogCannotBeDeletedOrTrimmedUnderARecovery() {
        process("a", "b");

        sender.during(() -> {
            long id = stop("p");

            assertThatThrownBy(() -> broker.administration().deleteReplayLog(ReplayLogs.NAME, -1))
                    .hasMessageContaining("recovery 1");
            assertThatThrownBy(() -> broker.administration()
                            .replayLog()
                            .trimOlderThan(clock.instant().plusSeconds(1)))
                    .hasMessageContaining("recovery 1");
            recoveries().redo(id, RecoveryOptions.DROP_SENDS);
            assertThat(consume(2)).containsExactly("a", "b");
            await(id, RecoveryState.COMPLETE);
        });

        assertThat(consume(sender.sent().size())).isEqualTo(sender.sent());
    }

    @Test
    void eachOrderHasOneOutputAfterARecoveryFromAQueuesPoint() {
        publish("q", IntStream.range(0, 20).mapToObj(n -> "order " + n).toArray(String[]::new));

        sender.during(() -> {
            forward(20);
            long id = recover(RecoveryOptions.DROP_SENDS);
            forward(20);
            await(id, RecoveryState.COMPLETE);
        });

        assertThat(backlog("dead")).hasSize(20).doesNotHaveDuplicates();
    }

    @Test
    void theDeadLettersOfTwoMessagesAreBothRedone() {
        deadLetterToR(List.of("billing"), "a", "b");

        sender.during(() -> {
            take("r", 2).forEach(this::acknowledge);
            long id = recover(RecoveryOptions.DROP_SENDS);

            take("r", 1).forEach(this::acknowledge);
            take("r", 1).forEach(this::acknowledge);
            assertThat(awaitEnd(id))
                    .returns(RecoveryState.COMPLETE, RecoveryStatus::state)
                    .returns(2L, RecoveryStatus::redoneMsgs);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoDeadLettersOfOneMessageAreRedoneOnceAndTheRecoveryIsIncomplete(boolean inOneTransaction) {
        deadLetterToR(List.of("billing", "shipping"), "a");

        sender.during(() -> {
            List<Delivery> letters = take("r", 2);
            if (inOneTransaction) {
                WorkUnit both = new WorkUnit();
                letters.forEach(both::acknowledge);
                broker.vpn().commit(both).orThrow();
            } else {
                letters.forEach(this::acknowledge);
            }
            long id = recover(RecoveryOptions.DROP_SENDS);
            take("r", 1).forEach(this::acknowledge);

            RecoveryStatus end = awaitEnd(id);
            assertThat(end)
                    .returns(RecoveryState.INCOMPLETE, RecoveryStatus::state)
                    .returns(1L, RecoveryStatus::redoneMsgs);
            assertThat(end.reason()).contains("Each message is redone once");
        });
    }

    @Test
    void aDeadLetterIsRedoneAlthoughAnotherOfItsMessageWaits() {
        deadLetterToR(List.of("billing", "shipping"), "a");

        sender.during(() -> {
            take("r", 1).forEach(this::acknowledge);
            long id = recover(RecoveryOptions.DROP_SENDS);
            take("r", 1).forEach(this::acknowledge);

            assertThat(awaitEnd(id))
                    .returns(RecoveryState.COMPLETE, RecoveryStatus::state)
                    .returns(1L, RecoveryStatus::redoneMsgs);
        });

        assertThat(backlog("r")).hasSize(1);
    }

    /** Consumes from {@code q}, and sends an output to {@code dead} in each transaction. */
    private void forward(int count) {
        ConsumerSession session = session("q");
        for (int n = 0; n < count; n++) {
            Delivery input = TestVpn.next(session);
            WorkUnit unit = WorkUnit.acknowledging(input);
            unit.publish(TestVpn.message("dead", TestVpn.text(input)));
            broker.vpn().commit(unit).orThrow();
        }
    }

    /** Publishes each text once, to a topic of all the sources, and dead-letters it from each of them. */
    private void deadLetterToR(List<String> sources, String... texts) {
        sources.forEach(source -> broker.administration()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        source,
                        TestVpn.queue().with(Map.of("deadMsgQueue", "r")),
                        TestVpn.filters("orders")));
        publish("orders", texts);
        sources.forEach(source ->
                broker.administration().messages(EndpointKind.QUEUE, source).deadLetter(""));
    }

    private RecoveryStatus awaitEnd(long id) {
        return InMemoryCluster.soon()
                .until(() -> recoveries().get(id), status -> status.state().hasEnded());
    }
}
