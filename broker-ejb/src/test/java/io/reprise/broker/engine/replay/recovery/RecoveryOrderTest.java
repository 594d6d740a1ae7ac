package io.reprise.broker.engine.replay.recovery;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a recovery delivers, and in which order. */
class RecoveryOrderTest extends RecoveryFixture {

    private static final BranchId BRANCH = new BranchId(1, new byte[] {1}, new byte[] {1});

    @Test
    void redoesShuffledWorkOfTwoQueuesInItsOrderAcrossTakeoversAndRepeatedly() {
        List<Delivery> work = new ArrayList<>();
        for (String queue : BOTH.queues()) {
            publish(queue, IntStream.range(0, 1_200).mapToObj(n -> queue + n).toArray(String[]::new));
            work.addAll(take(queue, 1_200));
        }
        Collections.shuffle(work, new Random(Seeds.seed()));
        broker.vpn().prepare(BRANCH, WorkUnit.acknowledging(work.get(0))).orThrow();
        work.stream().skip(1).forEach(this::acknowledge);
        publish(
                "dead",
                Collections.nCopies(2_000, "keeps the branch in doubt for long").toArray(String[]::new));
        broker.reopen(VPN);
        broker.vpn().commitPrepared(BRANCH).orThrow();
        publish("q", "waiting");
        List<String> expected = work.stream().map(TestVpn::text).toList();

        recover(RecoveryOptions.DROP_SENDS);
        assertThat(redo(50)).isEqualTo(expected.subList(0, 50));
        long id = recover(RecoveryOptions.DROP_SENDS);
        List<String> redone = redo(700);
        broker.reopen(VPN);
        redone.addAll(redo(1_700));

        assertThat(redone).isEqualTo(expected);
        assertThat(await(id, RecoveryState.COMPLETE).redoneMsgs()).isEqualTo(2_400);
        assertThat(backlog("q")).containsExactly("waiting:0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void slotsCountInTheOrderOfTheirLeasesHoweverTheyAreFolded(boolean byNextOwner) {
        publish("q", "second", "first");
        List<Delivery> open = take("q", 2);
        SlotLease first = commitSlot(open.get(1));
        completeSlot(commitSlot(open.get(0)));
        if (byNextOwner) {
            broker.reopen(VPN);
        } else {
            completeSlot(first);
        }

        recover(RecoveryOptions.DROP_SENDS);

        assertThat(redo(2)).containsExactly("first", "second");
    }

    @ParameterizedTest
    @ValueSource(strings = {"selectors", "partitionCount", "groupOrderEnabled", "respectMsgPriorityEnabled"})
    void theRulesThatChooseAMessageDoNotChangeTheOrder(String rule) {
        if (!rule.equals("selectors")) {
            set(rule, rule.equals("partitionCount") ? (Object) 4L : true);
        }
        IntStream.range(0, 6)
                .forEach(n -> broker.vpn()
                        .commit(WorkUnit.publishing(Message.to(TopicName.of("q"))
                                .priority(n)
                                .property("n", n)
                                .property("JMSXGroupID", "g" + n % 2)
                                .text("" + n)
                                .build()))
                        .orThrow());
        List<Delivery> open = take("q", 6);
        List<Delivery> work = Stream.of(4, 1, 5, 0, 3, 2).map(open::get).toList();
        work.forEach(this::acknowledge);

        recover(RecoveryOptions.DROP_SENDS);

        assertThat(rule.equals("selectors") ? redo(6, List.of(session("q", "n < 3"), session("q", "n >= 3"))) : redo(6))
                .isEqualTo(work.stream().map(TestVpn::text).toList());
    }

    @Test
    void aTransactionGetsAllItsMessagesAgainAlsoAfterARollback() {
        publish("q", "b", "a", "later");
        publish("r", "c");
        List<Delivery> open = take("q", 3);
        commit(List.of(open.get(1), open.get(0), take("r", 1).get(0)));
        acknowledge(open.get(2));
        long id = recover(RecoveryOptions.DROP_SENDS);
        ConsumerSession q = session("q");
        ConsumerSession r = session("r");

        Stream.of(q, q, r)
                .map(TestVpn::next)
                .toList()
                .forEach(delivery -> broker.vpn().fail(delivery).await());
        List<Delivery> again = Stream.of(q, q, r).map(TestVpn::next).toList();

        assertThat(again).map(TestVpn::text).containsExactly("a", "b", "c");
        assertThat(receive(q, Duration.ZERO)).isNull();
        commit(again);
        acknowledge(TestVpn.next(q));
        await(id, RecoveryState.COMPLETE);
    }

    @Test
    void aConsumerThatCommitsPastItsFailedMessageFailsTheRecovery() {
        publish("q", "a", "b");
        commit(take("q", 2));
        long id = recover(RecoveryOptions.DROP_SENDS);
        List<Delivery> again = take("q", 2);

        broker.vpn().fail(again.get(0)).await();
        acknowledge(again.get(1));

        assertThat(await(id, RecoveryState.FAILED).reason()).contains("order was lost");
    }

    @Test
    void waitsAtAFailingMessageBeyondItsLimitUntilItIsSkipped() {
        process("poison", "next");
        long id = recover(RecoveryOptions.DROP_SENDS);
        ConsumerSession session = session("q");
        for (int attempt = 0; attempt < 5; attempt++) {
            Delivery delivery = TestVpn.next(session);
            assertThat(TestVpn.text(delivery)).isEqualTo("poison");
            broker.vpn().fail(delivery).await();
        }
        RecoveryStatus waiting = recoveries().get(id);

        assertThat(waiting.reason()).contains("message " + waiting.blockingMsgId() + " of queue 'q'", "failed");
        assertThatThrownBy(() -> recoveries().skip(id, waiting.blockingMsgId() + 1))
                .hasMessageContaining("waits at message");
        recoveries().skip(id, waiting.blockingMsgId());

        assertThat(redo(1)).containsExactly("next");
        assertThat(await(id, RecoveryState.INCOMPLETE).skippedMsgs()).isOne();
        assertThat(backlog("dead")).isEmpty();
    }

    @Test
    void noLimitOfTheQueueRemovesARedoneMessage() {
        process("a long text", "another one");
        Map.<String, Object>of("respectTtlEnabled", true, "maxTtl", 1L, "maxMsgAge", 1L, "maxMsgSize", 1L)
                .forEach(this::set);
        long id = recover(RecoveryOptions.DROP_SENDS);
        assertThat(redo(1)).containsExactly("a long text");

        broker.advance(Duration.ofSeconds(30));

        assertThat(redo(1)).containsExactly("another one");
        await(id, RecoveryState.COMPLETE);
    }

    @Test
    void aLastValueQueueRedoesEveryValueThatWasProcessedEvenIfItWasReplacedMeanwhile() {
        set("maxMsgSpoolUsage", 0L);
        process("1");
        publish("q", "2");
        Delivery replaced = take("q", 1).get(0);
        publish("q", "never processed", "3");
        acknowledge(replaced);
        consume(1);
        publish("q", "outdated");
        long id = recover(RecoveryOptions.DROP_SENDS);
        publish("q", "newest");

        assertThat(redo(3)).containsExactly("1", "2", "3");
        await(id, RecoveryState.COMPLETE);
        assertThat(backlog("q")).containsExactly("newest:0");
    }

    @Test
    void aConsumerOfDeadLettersSeesTheirDetailsAgain() {
        set("deadMsgQueue", "r");
        publish("q", "failed");
        broker.administration().messages(EndpointKind.QUEUE, "q").deadLetter("");
        Delivery first = take("r", 1).get(0);
        acknowledge(first);

        recover(RecoveryOptions.DROP_SENDS);

        assertThat(take("r", 1).get(0).deadLetter()).isPresent().isEqualTo(first.deadLetter());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheSendsOfRedoneTransactionsAreDroppedUnlessTheyAreKept(boolean drops) {
        process("redone");
        publish("q", "new");
        recover(drops ? RecoveryOptions.DROP_SENDS : RecoveryOptions.KEEP_SENDS);
        ConsumerSession session = session("q");

        for (int n = 0; n < 2; n++) {
            Delivery input = TestVpn.next(session);
            WorkUnit unit = WorkUnit.acknowledging(input);
            unit.publish(TestVpn.message("r", TestVpn.text(input)));
            broker.vpn().commit(unit).orThrow();
        }

        assertThat(backlog("r")).isEqualTo(drops ? List.of("new:0") : List.of("redone:0", "new:0"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRedoneReplyToARequesterThatHasLeftIsNotRefused(boolean drops) {
        VpnSpi vpn = broker.broker().routing().connect(Caller.management(VPN));
        Message reply = TestVpn.message("#P2P/QUE/#TEMP/gone", "reply");
        process("request");
        assertThatThrownBy(() -> vpn.requireSend(reply, 0)).hasMessageContaining("does not exist");
        long id = recover(drops ? RecoveryOptions.DROP_SENDS : RecoveryOptions.KEEP_SENDS);

        Delivery request = TestVpn.next(session("q"));
        for (long other : List.of(0L, request.msgId() + 1)) {
            assertThatThrownBy(() -> vpn.requireSend(reply, other)).hasMessageContaining("does not exist");
        }
        vpn.commit(WorkUnit.acknowledging(request).transacted().publish(vpn.requireSend(reply, request.msgId())))
                .orThrow();

        await(id, RecoveryState.COMPLETE);
    }

    @Test
    void aRedoneSendThatIsDroppedNeedsNoQueue() {
        VpnSpi vpn = broker.broker().routing().connect(Caller.management(VPN));
        Message export = TestVpn.message("#P2P/QUE/export", "row");
        broker.administration().createEndpoint(EndpointKind.QUEUE, "export", TestVpn.queue(), List.of());
        publish("q", "order");
        vpn.commit(WorkUnit.acknowledging(take("q", 1).get(0)).publish(export)).orThrow();
        flows.forEach(ConsumerFlow::close);
        broker.administration().deleteEndpoint(EndpointKind.QUEUE, "export");
        long id = recover(RecoveryOptions.DROP_SENDS);

        Delivery order = TestVpn.next(session("q"));
        vpn.commit(WorkUnit.acknowledging(order).publish(vpn.requireSend(export, order.msgId())))
                .orThrow();

        await(id, RecoveryState.COMPLETE);
    }

    @Test
    void aSingleReplayFollowsTheOrderOfConsumptionBeforeTheWaitingMessages() {
        publish("q", "waiting", "c", "b", "a");
        List<Delivery> open = take("q", 4);
        Stream.of(3, 2, 1).map(open::get).forEach(this::acknowledge);
        flows.forEach(ConsumerFlow::close);
        start("p");

        assertThat(take("q", 3)).map(TestVpn::text).containsExactly("a", "b", "c");
        broker.reopen(VPN);
        assertThat(finish(4)).containsExactly("a", "b", "c", "waiting");
    }

    @ParameterizedTest
    @ValueSource(strings = {"partitions", "selector", "no selector"})
    void aSingleReplayKeepsTheOrderOfMessagesThatAnotherSessionHasPassedOver(String kind) {
        boolean partitioned = kind.equals("partitions");
        set("partitionCount", partitioned ? 1L : 0L);
        publish("q", "d", "b", "c", "a");
        List<Delivery> open = take("q", 4);
        Stream.of(3, 1, 2, 0).map(open::get).forEach(this::acknowledge);
        flows.forEach(ConsumerFlow::close);
        start("p");
        String selector = kind.equals("selector") ? "n IS NULL" : "";
        ConsumerSession first = session("q", selector);
        Delivery returning = TestVpn.next(first);

        ConsumerSession other = partitioned ? flows.get(flows.size() - 1).openSession() : session("q", "n = 1");
        assertThat(receive(other, Duration.ZERO)).isNull();
        broker.vpn().fail(returning).await();

        assertThat(redo(4, List.of(first))).containsExactly("a", "b", "c", "d");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSingleReplayKeepsTheOrderOfMessagesThatWaitForTheirGroupOrKey(boolean partitioned) {
        replayOneGroup(partitioned, List.of("d", "b", "c", "a"), List.of(3, 1, 2, 0));
        ConsumerSession session = session("q");

        failAndLetTheRestWait(session);

        assertThat(redo(4, List.of(session))).containsExactly("a", "b", "c", "d");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newMessagesStayBehindTheReplayedOnesThatWaitForTheirGroupOrKey(boolean partitioned) {
        replayOneGroup(partitioned, List.of("b", "a", "c", "d", "new"), List.of(1, 0, 2, 3));
        ConsumerSession session = session("q");
        failAndLetTheRestWait(session);
        acknowledge(TestVpn.next(session));
        soon().until(() ->
                replays().status(MANAGEMENT, EndpointKind.QUEUE, "q").state() == ReplayState.PENDING_COMPLETE);

        failAndLetTheRestWait(session);

        assertThat(redo(4, List.of(session))).containsExactly("b", "c", "d", "new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestartKeepsTheOrderOfFailedMessagesOfAGroupOrKey(boolean partitioned) {
        replayOneGroup(partitioned, List.of("d", "c", "b", "a"), List.of(3, 2, 1, 0));
        take("q", 3).forEach(delivery -> broker.vpn().fail(delivery).await());

        broker.reopen(VPN);
        broker.advance(Duration.ofSeconds(5));

        assertThat(redo(4, List.of(session("q")))).containsExactly("a", "b", "c", "d");
    }

    private void replayOneGroup(boolean partitioned, List<String> texts, List<Integer> consumed) {
        set(partitioned ? "partitionCount" : "groupOrderEnabled", partitioned ? (Object) 1L : true);
        set("redeliveryDelayEnabled", true);
        texts.forEach(text -> broker.vpn()
                .commit(WorkUnit.publishing(Message.to(TopicName.of("q"))
                        .property("JMSXGroupID", "g")
                        .text(text)
                        .build()))
                .orThrow());
        consumed.stream().map(take("q", consumed.size())::get).forEach(this::acknowledge);
        flows.forEach(ConsumerFlow::close);
        start("p");
    }

    private void failAndLetTheRestWait(ConsumerSession session) {
        broker.vpn().fail(TestVpn.next(session)).await();
        assertThat(receive(session, Duration.ZERO)).isNull();
        broker.advance(Duration.ofSeconds(5));
    }

    @Test
    void concurrentConsumersWithSelectorsEachGetTheirPartOfASingleReplayInOrder() {
        IntStream.range(0, 1_500)
                .forEach(n -> broker.vpn()
                        .commit(WorkUnit.publishing(Message.to(TopicName.of("q"))
                                .property("part", n % 3)
                                .text(n % 3 + "/" + n)
                                .build()))
                        .orThrow());
        List<Delivery> work = new ArrayList<>(take("q", 1_500));
        Collections.shuffle(work, new Random(Seeds.seed()));
        work.forEach(this::acknowledge);
        flows.forEach(ConsumerFlow::close);
        start("p");

        List<CompletableFuture<List<String>>> parts = IntStream.range(0, 3)
                .mapToObj(part -> session("q", "part = " + part))
                .map(session -> CompletableFuture.supplyAsync(
                        () -> Stream.generate(() -> TestVpn.text(TestVpn.next(session)))
                                .limit(500)
                                .toList(),
                        task -> new Thread(task).start()))
                .toList();

        assertThat(parts.stream().flatMap(part -> part.join().stream()).toList())
                .isEqualTo(work.stream()
                        .map(TestVpn::text)
                        .sorted(Comparator.comparing(text -> text.charAt(0)))
                        .toList());
    }

    private void commit(List<Delivery> deliveries) {
        WorkUnit unit = new WorkUnit();
        deliveries.forEach(unit::acknowledge);
        broker.vpn().commit(unit).orThrow();
    }

    private SlotLease commitSlot(Delivery delivery) {
        return commitSlot(WorkUnit.acknowledging(delivery));
    }

    private void completeSlot(SlotLease lease) {
        broker.broker().vpn(VPN).completeSlot(lease.id(), true).await().orThrow();
    }
}
