package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a replay does with the messages that wait on its endpoint (see docs/replay.md). */
class ReplayBacklogTest extends ReplayFixture {
    private static final ReplayRequest WHOLE_LOG = ReplayRequest.from(new ReplayStart.Beginning());

    /** The first letter of each text is its customer and its group. */
    private void publish(String... texts) {
        for (String text : texts) {
            broker.vpn
                    .commit(WorkUnit.publishing(Message.to(TopicName.of("t/x"))
                            .property("customer", text.substring(0, 1))
                            .property("JMSXGroupID", text.substring(0, 1))
                            .text(text)
                            .build()))
                    .orThrow();
        }
    }

    private void restart() {
        broker = broker.restarted();
        broker.backgroundTasks.runAll();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void messagesOlderThanTheLogComeBeforeTheRange(boolean restart) {
        broker.change("q", EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 1L);
        publish("a1", "a2", "a3", "a4", "a5");
        broker.administration.replayLog().trimBefore(logged(4));

        start(WHOLE_LOG);
        publish("a6");
        ConsumerSession session = broker.consume("q");
        assertThat(take(session, 1)).containsExactly("a1");
        if (restart) {
            restart();
            session = broker.consume("q");
        }

        assertThat(take(session, 5)).containsExactly("a2", "a3", "a4", "a5", "a6");
        await(ReplayState.COMPLETE);
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void messagesThatWaitBehindAPastRangeFollowIt() {
        publish("a1", "a2", "a3", "a4");
        broker.administration.messages(EndpointKind.QUEUE, "q").delete("TRUE");
        publish("a5", "a6");

        start(new ReplayRequest(new ReplayStart.Beginning(), new ReplayEnd.AtMessage(logged(2)), 0));
        publish("a7");

        assertThat(take(broker.consume("q"), 5)).containsExactly("a1", "a2", "a5", "a6", "a7");
    }

    private ReplayRequest selecting(String selector, ReplayBacklog backlog) {
        return new ReplayRequest(
                new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), 0, selector, backlog, Optional.empty());
    }

    private EndpointMessages messages() {
        return broker.administration.messages(EndpointKind.QUEUE, "q");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void selectedWaitingMessagesArriveOnceAndInTheirPlace(boolean restart) {
        publish("a1", "b2", "a3", "b4", "a5", "b6");
        take(broker.consume("q"), 2);
        restart();

        start(selecting("customer = 'a'", ReplayBacklog.IN_ORDER));
        await(ReplayState.PENDING_COMPLETE);
        publish("b7");
        if (restart) {
            restart();
        }

        assertThat(messages().after(0, 10)).extracting(MessageView::msgId).containsExactly(1L, 3L, 4L, 5L, 6L, 7L);
        assertThat(broker.spooled("q")).isEqualTo(6);
        assertThat(drainReplay()).containsExactly("a1", "a3", "b4", "a5", "b6", "b7");
        assertThat(broker.administration
                        .endpointStatistics(EndpointKind.QUEUE, "q")
                        .totalMsgCount())
                .isZero();
    }

    @Test
    void cancellingRestoresTheWaitingMessagesThatNobodyHasConsumed() {
        publish("b1", "a2", "b3", "a4");
        start(selecting("customer = 'a'", ReplayBacklog.IN_ORDER));
        await(ReplayState.PENDING_COMPLETE);
        ConsumerSession session = broker.consume("q");
        assertThat(take(session, 2)).containsExactly("b1", "a2");

        cancel();

        assertThat(take(session, 2)).containsExactly("b3", "a4");
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void aBacklogLargerThanASliceComesBeforeTheRange() {
        List<String> texts = IntStream.range(0, 12_000).mapToObj(i -> "a" + i).toList();
        for (int from = 0; from < texts.size(); from += 200) {
            WorkUnit unit = new WorkUnit();
            texts.subList(from, from + 200)
                    .forEach(text -> unit.publish(
                            Message.to(TopicName.of("t/x")).text(text).build()));
            broker.vpn.commit(unit).orThrow();
        }

        start(ReplayRequest.from(new ReplayStart.AfterMessage(logged(9_000))));
        await(ReplayState.ACTIVE);

        List<String> received = new ArrayList<>();
        ConsumerSession session = broker.consume("q");
        while (received.size() < texts.size()) {
            List<Delivery> batch =
                    Stream.generate(() -> next(session)).limit(200).toList();
            batch.forEach(delivery -> received.add(text(delivery)));
            WorkUnit acks = new WorkUnit();
            batch.forEach(acks::acknowledge);
            broker.vpn.commit(acks).orThrow();
        }
        assertThat(received).isEqualTo(texts);
        await(ReplayState.COMPLETE);
        assertThat(broker.spooled("q")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDiscardTakesOnlyWhatItsPreviewCounted(boolean restart) {
        publish("a1", "b2", "b3");
        ReplayRequest request = selecting("customer = 'a'", ReplayBacklog.DISCARD);
        ReplayPreview preview = broker.replay().preview(MANAGEMENT, EndpointKind.QUEUE, "q", request);
        publish("b4", "a5");

        start(request.with(ReplayBacklog.discardAsIn(preview)));
        publish("b6");
        if (restart) {
            restart();
        }

        assertThat(drainReplay()).containsExactly("a1", "b4", "a5", "b6");
        restart();
        assertThat(status().discardedWaitingMsgs())
                .isEqualTo(preview.discardedMsgs())
                .isEqualTo(2);
        assertThat(status().unconsumedMsgs()).isZero();
        assertThat(broker.administration
                        .endpointStatistics(EndpointKind.QUEUE, "q")
                        .totalMsgCount())
                .isZero();
    }

    @Test
    void theStatusCountsADiscardedBacklog() {
        publish("a1", "b2", "b3");

        start(selecting("customer = 'a'", ReplayBacklog.DISCARD));

        assertThat(drainReplay()).containsExactly("a1");
        assertThat(status().discardedWaitingMsgs()).isEqualTo(2);
    }

    @Test
    void aLastValueQueueKeepsAWaitingValueThatIsNewerThanTheRange() {
        broker.change("q", EndpointAttributes.MAX_SPOOL_USAGE, 0L);
        publish("a1", "a2", "a3");

        start(new ReplayRequest(new ReplayStart.Beginning(), new ReplayEnd.AtMessage(logged(2)), 0));
        await(ReplayState.COMPLETE);

        assertThat(drainReplay()).containsExactly("a3");
    }

    @Test
    void consumersHaveCaughtUpOnlyAfterThePostponedMessages() {
        broker.change("q", EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 1L);
        publish("a1", "a2", "a3");
        ConsumerSession session = broker.consume("q");
        assertThat(status().caughtUp()).isFalse();

        start(WHOLE_LOG);
        publish("a4", "a5");
        take(session, 3);
        await(ReplayState.COMPLETE);
        publish("a6");
        take(session, 1);
        restart();
        assertThat(status().caughtUp()).isFalse();

        assertThat(take(broker.consume("q"), 1)).containsExactly("a5");
        assertThat(status()).returns(true, ReplayStatus::caughtUp).returns(0L, ReplayStatus::unconsumedMsgs);
        assertThat(broker.spooled("q")).isEqualTo(1);
    }

    /** Follows "Rebuild a table beside the old one" in docs/replay.md, with a send between all steps. */
    @Test
    void aSecondTableHasEveryEventOnceWhenItHasCaughtUp() {
        List<String> sent = new ArrayList<>();
        Runnable send = () -> {
            sent.add("a" + sent.size());
            publish(sent.get(sent.size() - 1));
        };
        IntStream.range(0, 50).forEach(i -> send.run());
        broker.createQueue("second", "t/>");
        broker.change("second", EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 4L);
        send.run();
        ConsumerSession consumer = broker.consume("second");
        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "second", WHOLE_LOG);

        List<String> table = new ArrayList<>();
        int sentBeforeJoin = 0;
        for (ReplayStatus status;
                !(status = broker.replay().status(MANAGEMENT, EndpointKind.QUEUE, "second")).caughtUp(); ) {
            sentBeforeJoin = status.state().holdsBack() ? sent.size() : sentBeforeJoin;
            send.run();
            table.addAll(take(consumer, 1));
        }

        assertThat(table).hasSizeGreaterThanOrEqualTo(sentBeforeJoin).hasSizeGreaterThan(51);
        table.addAll(take(consumer, sent.size() - table.size()));
        assertThat(table).isEqualTo(sent).isEqualTo(take(broker.consume("q"), sent.size()));
        assertThat(broker.spooled("second")).isZero();
    }

    @Test
    void aDeletedMessageCountsOnceAsUnconsumedUnlessItFollowsTheJoin() {
        publish("a1", "b2");
        start(selecting("customer = 'a'", ReplayBacklog.IN_ORDER));
        await(ReplayState.PENDING_COMPLETE);
        publish("b3");

        messages().delete("TRUE");
        restart();

        assertThat(status()).returns(true, ReplayStatus::caughtUp).returns(2L, ReplayStatus::unconsumedMsgs);
    }
}
