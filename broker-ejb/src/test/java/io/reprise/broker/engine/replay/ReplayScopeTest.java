package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.TestVpn.NOW;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static io.reprise.broker.engine.vpn.TestVpn.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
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
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests replays that keep the backlog, have a selector, or go to a partitioned queue (see docs/replay.md). */
class ReplayScopeTest extends ReplayFixture {
    /** The first letter of each text is its customer and its group. */
    private void publish(String... texts) {
        for (String text : texts) {
            broker.vpn
                    .commit(WorkUnit.publishing(Message.to(TopicName.of("t/x"))
                            .property("customer", text.substring(0, 1))
                            .property("JMSXGroupID", text.substring(0, 1))
                            .correlationId(text)
                            .text(text)
                            .build()))
                    .orThrow();
        }
    }

    private static ReplayRequest request(String selector, boolean keepBacklog) {
        return new ReplayRequest(new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), 0, selector, keepBacklog);
    }

    private void start(String queue, ReplayRequest request) {
        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, queue, request);
    }

    private ReplayPreview preview(ReplayRequest request) {
        return broker.replay().preview(MANAGEMENT, EndpointKind.QUEUE, "q", request);
    }

    @Test
    void previewCountsTheWaitingMessagesThatWouldNeverBeDelivered() {
        publish("a1", "a2", "a3", "b4", "a5");
        ReplayStart afterThird = new ReplayStart.AfterMessage(
                broker.administration.replayLog().after(0, 3).get(2).id());

        assertThat(preview(ReplayRequest.from(afterThird).with(ReplayBacklog.DISCARD)))
                .extracting(
                        ReplayPreview::matchingMsgs,
                        ReplayPreview::removedMsgs,
                        ReplayPreview::discardedMsgs,
                        ReplayPreview::removedNotLoggedMsgs)
                .containsExactly(2L, 5L, 3L, 0L);
        assertThat(preview(request("customer = 'b'", false)).discardedMsgs()).isEqualTo(4);
        take(broker.consume("q"), 2);
        assertThat(preview(request("", true)))
                .extracting(
                        ReplayPreview::matchingMsgs,
                        ReplayPreview::keptMsgs,
                        ReplayPreview::removedMsgs,
                        ReplayPreview::discardedMsgs)
                .containsExactly(2L, 3L, 0L, 0L);
    }

    @Test
    void previewDuringAReplayCountsTheBacklogThatWasSetAside() {
        publish("a1", "b2", "b3");
        start(request("customer = 'a'", false));
        await(ReplayState.PENDING_COMPLETE);

        assertThat(preview(request("customer = 'a'", false)))
                .extracting(ReplayPreview::removedMsgs, ReplayPreview::discardedMsgs)
                .containsExactly(3L, 2L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deliversTheSelectedMessagesThenTheBacklogThenNewOnes(boolean restart) {
        broker.change("q", EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 1L);
        publish("a1", "b2", "a3", "a4", "a5", "b6");
        ConsumerSession session = broker.consume("q");
        take(session, 4);

        start(request("customer = 'a'", true));
        publish("b7");
        assertThat(take(session, 1)).containsExactly("a1");
        if (restart) {
            broker = broker.restarted();
            broker.backgroundTasks.runAll();
            session = broker.consume("q");
        }

        assertThat(take(session, 5)).containsExactly("a3", "a4", "a5", "b6", "b7");
        await(ReplayState.COMPLETE);
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void copiesAndKeptMessagesAreListedInOrderAndCancellingRemovesOnlyTheCopies() {
        publish("a1", "b2", "a3", "b4", "a5");
        EndpointMessages messages = broker.administration.messages(EndpointKind.QUEUE, "q");
        messages.delete("customer = 'a'");

        start(request("", true));
        await(ReplayState.PENDING_COMPLETE);
        assertThat(messages.after(0, 10)).extracting(MessageView::msgId).containsExactly(1L, 2L, 3L, 4L, 5L);
        assertThat(messages.after(2, 2)).extracting(MessageView::msgId).containsExactly(3L, 4L);

        cancel();
        assertThat(take(broker.consume("q"), 2)).containsExactly("b2", "b4");
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void aBrowserFindsAKeptMessageByIdAlthoughItHasPassedLaterCopies() {
        publish("a1", "b2", "b3");
        EndpointMessages messages = broker.administration.messages(EndpointKind.QUEUE, "q");
        messages.delete("customer = 'b'");
        start(new ReplayRequest(new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), 2, "", true));
        Awaitility.await().atMost(TestVpn.SOON).until(() -> messages.count() > 0);
        assertThat(browse("JMSCorrelationID = 'b2'")).isNotNull();

        Awaitility.await().atMost(TestVpn.SOON).until(() -> {
            broker.clock.advance(Duration.ofSeconds(1));
            broker.backgroundTasks.runAll();
            return messages.count() == 3;
        });

        assertThat(browse("JMSCorrelationID = 'a1'")).isNotNull();
    }

    private @Nullable StoredMessage browse(String selector) {
        return broker.browse(EndpointKind.QUEUE, "q", selector).next();
    }

    /** There are more copies than a replay adds without a consumer, and than two pages of a sweep. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMessageThatExpiredWhileSetAsideIsRemovedAsSoonAsItReturns(boolean cancel) {
        int copies = 2_001;
        broker.change("q", EndpointAttributes.RESPECT_TTL_ENABLED, true);
        Message expiring = Message.to(TopicName.of("t/x")).ttlMillis(10_000).build();
        WorkUnit logged = new WorkUnit();
        IntStream.range(0, copies).forEach(n -> logged.publish(expiring));
        broker.vpn.commit(logged).orThrow();
        broker.administration.messages(EndpointKind.QUEUE, "q").delete("");
        broker.publish(expiring).orThrow();
        broker.clock.advance(Duration.ofSeconds(9));
        start(request("", true));
        Awaitility.await().atMost(TestVpn.SOON).until(() -> broker.spooled("q") > 0);
        broker.clock.advance(Duration.ofSeconds(2));
        broker.backgroundTasks.runAll();

        if (cancel) {
            cancel();
        } else {
            ConsumerSession session = broker.consume("q");
            IntStream.range(0, copies).forEach(n -> next(session));
            await(ReplayState.PENDING_COMPLETE);
        }
        broker.awaitCommitter();
        broker.backgroundTasks.runAll();

        assertThat(broker.spooled("q")).isEqualTo(cancel ? 0 : copies);
    }

    @Test
    void aKeptMessageThatWasRetriedIsNotReplayedASecondTime() {
        publish("a1", "b2");
        broker.administration.messages(EndpointKind.QUEUE, "q").deadLetter("");
        broker.administration.messages(EndpointKind.QUEUE, "#DEAD_MSG_QUEUE").retry("customer = 'a'");
        long previewed = preview(request("", true)).matchingMsgs();

        start(request("", true));
        await(ReplayState.PENDING_COMPLETE);

        assertThat(broker.drain(broker.consume("q"))).containsExactly("b2", "a1");
        assertThat(previewed).isEqualTo(1);
    }

    @Test
    void partitionedQueueGivesEachKeyToOneConsumerInOrder() {
        publish("a1", "b1", "c1", "d1", "a2", "b2", "c2", "d2");
        broker.createQueue(
                "p",
                queue().with(EndpointAttributes.PARTITION_COUNT, 2L)
                        .with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE),
                "t/>");
        List<ConsumerSession> sessions = List.of(broker.consume("p"), broker.consume("p"));

        start("p", request("", false));
        publish("a3", "b3", "c3", "d3");

        List<List<String>> received = List.of(new ArrayList<>(), new ArrayList<>());
        Awaitility.await()
                .atMost(TestVpn.SOON)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    for (int i = 0; i < sessions.size(); i++) {
                        Delivery delivery = receive(sessions.get(i), NOW);
                        if (delivery != null) {
                            received.get(i).add(text(delivery));
                            broker.acknowledge(delivery);
                        }
                    }
                    return received.get(0).size() + received.get(1).size() == 12;
                });
        assertThat(received).noneMatch(List::isEmpty);
        for (String key : List.of("a", "b", "c", "d")) {
            assertThat(received).anySatisfy(texts -> assertThat(texts).containsSubsequence(key + 1, key + 2, key + 3));
        }
    }

    @Test
    void refusesABadSelectorAndKeepingTheBacklogOfAOneMessageQueue() {
        broker.createQueue("last", queue().with(EndpointAttributes.MAX_SPOOL_USAGE, 0L), "t/>");

        assertThatThrownBy(() -> start(request("customer =", true)))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_SELECTOR));
        assertThatThrownBy(() -> start("last", request("", true))).hasMessageContaining("keepBacklog");
        assertThat(status().startCount()).isZero();
    }
}
