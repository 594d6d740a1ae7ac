package io.reprise.broker.engine.history;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.history.EndpointOutcome;
import io.reprise.broker.model.history.MessageEvent.Type;
import io.reprise.broker.model.history.MessageHistory;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Replay;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class MessageEventsTest extends HistoryFixture {

    private static final ReplayLogSettings LOG =
            ReplayLogSettings.DEFAULTS.with(Map.of("ingressEnabled", true, "egressEnabled", true, "maxSpoolUsage", 1));
    private static final BranchId BRANCH = new BranchId(1, new byte[] {1}, new byte[] {1});

    @Test
    void followsAMessageThroughFailuresDeadLetteringAndRetry() {
        broker.connect(new ClientIdentity("alice", ClientIdentity.IN_SERVER, true))
                .vpn()
                .named("shop")
                .commit(WorkUnit.publishing(order("order-1").messageId("ID:m-1").build()))
                .orThrow();
        fail("q", "no ledger");
        fail("q", "");
        messages(DMQ).retry("");
        consumeAll("q");

        assertThat(story("order-1"))
                .containsExactly(
                        "Published by client 'shop' of user 'alice'",
                        "Queued on queue 'q' as message 1",
                        "Failed on queue 'q' in attempt 1 by client 'test': shop.Offline: no ledger",
                        "Failed on queue 'q' in attempt 2 by client 'test'",
                        "Dead-lettered from queue 'q': it reached the delivery limit",
                        "Queued on queue '#DEAD_MSG_QUEUE' as message 2",
                        "Retried from queue '#DEAD_MSG_QUEUE'",
                        "Queued on queue 'q' as message 3",
                        "Acknowledged on queue 'q' in attempt 1 by client 'test'");
        MessageHistory history = history("order-1");
        assertThat(history.summary()).isEqualTo("Published, failed twice, dead-lettered, retried, acknowledged");
        for (String id : new String[] {
            "order-1",
            "m-1",
            "ID:m-1",
            "1",
            "3",
            history.replicationGroupMsgId().format()
        }) {
            assertThat(find(MessageHistoryQuery.anyId(id))).as(id).containsExactly(history);
        }
        assertThat(find(MessageHistoryQuery.messageId("order-1"))).isEmpty();
        assertThat(find(MessageHistoryQuery.correlationId("m-1"))).isEmpty();
        assertThat(find(MessageHistoryQuery.msgId(4))).isEmpty();
    }

    @Test
    void saysWhyAMessageReachedNoEndpoint() {
        broker.createQueue("picky", TestVpn.queue().with(Map.of("selector", "vip = TRUE")), "u");
        broker.createQueue(
                "closed",
                TestVpn.queue().with(Map.of("ingressEnabled", false, "rejectMsgToSenderOnDiscardBehavior", "never")),
                "u");

        publish(Message.to(TopicName.of("typo")).correlationId("a"));
        publish(Message.to(TopicName.of("u")).correlationId("b"));

        assertThat(story("a")).endsWith("Reached no endpoint: no subscription matches its topic");
        assertThat(story("b"))
                .endsWith(
                        "Skipped queue 'picky': its selector does not match",
                        "Skipped queue 'closed': it refused: ingressEnabled=false, allowed: ingressEnabled=true",
                        "Reached no endpoint: every subscriber skipped it");
    }

    @Test
    void listsADroppedDuplicateBeforeTheOriginal() {
        publish(order("a").property(KeyProperties.DUPLICATE_ID, "d"));
        publish(order("a").property(KeyProperties.DUPLICATE_ID, "d"));

        assertThat(find(MessageHistoryQuery.correlationId("a")))
                .extracting(MessageHistory::summary)
                .containsExactly("Dropped as a duplicate", "Published, queued");
    }

    @Test
    void listsADuplicateThatASharedTransactionDropped() {
        Message duplicate = order("a").property(KeyProperties.DUPLICATE_ID, "d").build();
        broker.publish(duplicate).orThrow();

        broker.vpn
                .completeSlot(
                        broker.vpn.leaseSlot(WorkUnit.publishing(duplicate)).id(), true)
                .await();

        assertThat(find(MessageHistoryQuery.correlationId("a")))
                .extracting(MessageHistory::summary)
                .containsExactly("Dropped as a duplicate", "Published, queued");
    }

    @Test
    void recordsExpiryDeletionAndReplacement() {
        broker.createQueue("latest", TestVpn.queue().with(Map.of("maxMsgSpoolUsage", 0)), "t");
        publish(order("expires").ttlMillis(1_000));
        messages("q").deleteOne(publish(order("deleted")));

        broker.clock.advance(Duration.ofSeconds(2));
        broker.backgroundTasks.runAll();

        assertThat(story("expires"))
                .containsSubsequence(
                        "Replaced on queue 'latest'",
                        "Expired on queue 'q'",
                        "Dead-lettered from queue 'q': its time to live ended");
        assertThat(story("deleted")).endsWith("Deleted from queue 'q'");
    }

    @Test
    void tellsTwoCopiesApartThatLeaveOneQueueInOneCommit() {
        broker.change("q", EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE);
        broker.createQueue("other", "t");
        publish(order("a"));
        fail("q", "");
        messages("q").copyFrom("other", history("a").replicationGroupMsgId());
        Delivery original = TestVpn.next(broker.consume("q"));
        Delivery copy = TestVpn.next(broker.consume("q"));

        ScriptedStore.Gate gate = broker.holdCommitter();
        List<PendingOutcome> outcomes =
                List.of(broker.vpn.submit(WorkUnit.acknowledging(copy)), broker.vpn.fail(original));
        gate.open();
        outcomes.forEach(outcome -> outcome.await().orThrow());

        assertThat(story("a"))
                .contains("Dead-lettered from queue 'q': it reached the delivery limit")
                .anyMatch(event -> event.startsWith("Acknowledged on queue 'q'"));
    }

    @Test
    void followsAMoveAndACopyAndKeepsAWebhooksAnswer() {
        broker.createQueue("parked");
        long msgId = publish(order("a"));
        Delivery delivery = TestVpn.next(broker.consume("q"));
        delivery.recordFailure(DeliveryFailure.ofWebhook("answered 500", 500, "Out of\nstock"));
        broker.vpn.fail(delivery).await().orThrow();

        messages("q").act(msgId, new MessageAction.Move("parked"), TestVpn.SOON);
        messages("q").copyFrom("parked", history("a").replicationGroupMsgId());

        assertThat(story("a"))
                .endsWith(
                        "Failed on queue 'q' in attempt 1 by client 'test': answered 500: Out of stock",
                        "Moved from queue 'q'",
                        "Queued on queue 'parked' as message 2",
                        "Copied to queue 'q' as message 3");
    }

    @Test
    void followsADeadLetterThroughItsCorrections() {
        long published = publish(order("order-1"));
        long first = correct(published, "six");
        long second = correct(first, "6");
        consumeAll("q");

        MessageHistory history = history("order-1");
        assertThat(history.summary()).isEqualTo("Published, dead-lettered twice, corrected twice, acknowledged");
        assertThat(history.outcomes())
                .extracting(EndpointOutcome::description)
                .containsExactly("acknowledged on 'q'", "corrected on '#DEAD_MSG_QUEUE'");
        for (String id : List.of(Long.toString(first), Long.toString(second), " order-1\t")) {
            assertThat(find(MessageHistoryQuery.anyId(id))).as(id).containsExactly(history);
        }
    }

    private long correct(long msgId, String text) {
        messages("q").act(msgId, new MessageAction.DeadLetter(), Duration.ZERO);
        return messages(DMQ).editAndRetry(messages(DMQ).after(0, 1).get(0).msgId(), text);
    }

    @Test
    void namesADeletedEndpointAndNotItsSuccessor() {
        publish(order("a"));
        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q");
        broker.createQueue("q", "t");
        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q");

        assertThat(story("a"))
                .endsWith("Queued on queue 'q' as message 1", "Discarded from queue 'q': the endpoint was deleted");
    }

    @Test
    void recordsBothEndingsOfAnXaBranch() {
        publish(order("in"));
        ConsumerSession session = broker.consume("q");
        broker.vpn
                .prepare(
                        BRANCH,
                        WorkUnit.acknowledging(TestVpn.next(session))
                                .publish(order("undone").build()))
                .orThrow();
        broker.vpn.rollbackPrepared(BRANCH).orThrow();
        broker.vpn
                .prepare(
                        BRANCH,
                        WorkUnit.acknowledging(TestVpn.next(session))
                                .publish(order("out").build()))
                .orThrow();
        broker.vpn.commitPrepared(BRANCH).orThrow();

        assertThat(story("in"))
                .endsWith(
                        "Failed on queue 'q' in attempt 1 by client 'test': the prepared transaction was rolled back",
                        "Acknowledged on queue 'q' in attempt 2 by client 'test'");
        assertThat(story("out")).startsWith("Published by user 'default'");
        assertThat(find(MessageHistoryQuery.correlationId("undone"))).isEmpty();
    }

    @Test
    void findsAMessageWhoseBranchWasCommittedAfterARestart() {
        broker.vpn.prepare(BRANCH, WorkUnit.publishing(order("out").build())).orThrow();
        broker = broker.restarted();

        broker.vpn.commitPrepared(BRANCH).orThrow();

        assertThat(story("out")).containsExactly("Published", "Queued on queue 'q' as message 1");
    }

    @Test
    @SuppressWarnings("deprecation") // TestVpn has no other access to replays
    void recordsWhatAReplayDeliversAgainRestoresAndDiscards() {
        publish(order("unlogged"));
        broker.administration.createReplayLog("all", LOG);
        publish(order("logged"));
        Replay replays = broker.replay();

        replay(replays);
        replays.cancel(MANAGEMENT, EndpointKind.QUEUE, "q");
        replay(replays);
        consumeAll("q");
        awaitReplay(replays, ReplayState.COMPLETE);

        assertThat(story("unlogged"))
                .endsWith(
                        "Set aside on queue 'q': a replay started",
                        "Queued on queue 'q' as message 1: the replay was cancelled",
                        "Set aside on queue 'q': a replay started",
                        "Discarded from queue 'q': a replay replaced the backlog");
        assertThat(history("logged").summary()).isEqualTo("Published, set aside twice, replayed twice, acknowledged");
    }

    @Test
    @SuppressWarnings("deprecation")
    void aReplayThatKeepsTheBacklogDiscardsNothing() {
        publish(order("waiting"));
        broker.administration.createReplayLog("all", LOG);
        Replay replays = broker.replay();

        replays.start(
                MANAGEMENT,
                EndpointKind.QUEUE,
                "q",
                new ReplayRequest(new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), 0, "", true));
        awaitReplay(replays, ReplayState.COMPLETE);

        assertThat(story("waiting")).endsWith("Queued on queue 'q' as message 1: the replay keeps the backlog");
    }

    private void replay(Replay replays) {
        replays.start(
                MANAGEMENT,
                EndpointKind.QUEUE,
                "q",
                ReplayRequest.from(new ReplayStart.Beginning()).with(ReplayBacklog.DISCARD));
        awaitReplay(replays, ReplayState.PENDING_COMPLETE);
    }

    private void awaitReplay(Replay replays, ReplayState state) {
        Awaitility.await().pollInSameThread().pollInterval(Duration.ofMillis(5)).until(() -> {
            broker.backgroundTasks.runAll();
            return replays.status(MANAGEMENT, EndpointKind.QUEUE, "q").state() == state;
        });
    }

    @Test
    void keepsTheFirstAndTheLatestEventsOfAPoisonMessage() {
        broker.createQueue("endless", "u");
        publish(Message.to(TopicName.of("u")).correlationId("poison"));
        for (int i = 0; i < 600; i++) {
            fail("endless", "");
        }
        messages("endless").delete("");

        MessageHistory history = history("poison");
        assertThat(history.omittedEvents()).isEqualTo(603 - MessageHistory.MAX_EVENTS);
        assertThat(history.events())
                .extracting(event -> event.type())
                .startsWith(Type.PUBLISHED)
                .endsWith(Type.DELETED);
    }

    @Test
    void findsTheLastMessageOfALargeTransaction() {
        configure(Map.of("maxMsgHistoryUsage", 10));
        WorkUnit unit = new WorkUnit();
        for (int i = 1; i <= 10_000; i++) {
            unit.publish(order("order-" + i).messageId("ID:" + new UUID(0, i)).build());
        }

        broker.vpn.named("importer@192.168.100.200").commit(unit).orThrow();

        assertThat(history("order-10000").summary()).isEqualTo("Published, queued");
    }

    @Test
    void aDirectMessageIsRecordedOnlyIfAnEndpointStoresIt() {
        broker.vpn
                .live()
                .publish(order("stored").deliveryMode(DeliveryMode.DIRECT).build());
        Awaitility.await().until(() -> broker.spooled("q") == 1);
        broker.vpn
                .live()
                .publish(Message.to(TopicName.of("price"))
                        .deliveryMode(DeliveryMode.DIRECT)
                        .retained(true)
                        .text("1")
                        .build());
        Awaitility.await().pollInSameThread().until(() -> {
            broker.backgroundTasks.runAll();
            return broker.core().summary().lastMsgId() == 2;
        });

        assertThat(story("stored")).endsWith("Queued on queue 'q' as message 1");
        assertThat(find(MessageHistoryQuery.msgId(2))).isEmpty();
    }

    @Test
    void findsAVeryLongIdAndStoresAMalformedClientName() {
        String id = "x".repeat(255) + "😀".repeat(100);

        broker.vpn
                .named("\uD800")
                .commit(WorkUnit.publishing(order(id).build()))
                .orThrow();

        assertThat(story(id)).startsWith("Published by client '?' of user 'default'");
    }

    @Test
    void eachEndpointHasItsOwnOutcomeHoweverOftenAnotherFails() {
        broker.createQueue("billing", "t");
        publish(order("a"));
        for (int i = 0; i < 30; i++) {
            fail("billing", "");
        }
        consumeAll("q");
        assertThat(history("a").summary())
                .isEqualTo("Published, acknowledged on 'q', waiting on 'billing' after 30 failures");

        for (int i = 0; i < MessageHistory.MAX_EVENTS; i++) {
            fail("billing", "");
        }
        assertThat(history("a").outcomes())
                .extracting(EndpointOutcome::outcome)
                .containsExactly("acknowledged", "waiting");
    }

    @Test
    void aQueryForAnyIdSaysWhichKindMatched() {
        String id = Long.toString(publish(order("other")));
        publish(order(id));
        MessageHistoryQuery query = MessageHistoryQuery.anyId(id);

        assertThat(find(query))
                .map(query::matchedBy)
                .containsExactly(
                        List.of(MessageHistoryQuery.Key.MSG_ID), List.of(MessageHistoryQuery.Key.CORRELATION_ID));
    }
}
