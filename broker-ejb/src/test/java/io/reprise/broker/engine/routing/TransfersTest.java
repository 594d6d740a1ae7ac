package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.fixture.DefinitionTexts;
import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.redelivery.StagingRelease;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.engine.vpn.EngineInternals;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.definition.ImportPlan;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitTicket;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.transfer.EndpointBacklog;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.spi.transfer.ImportedMessage;
import io.reprise.broker.model.spi.transfer.Transfers;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class TransfersTest {
    private static final EndpointKey ORDERS = new EndpointKey(EndpointKind.QUEUE, "orders");
    private static final EndpointKey AUDIT = new EndpointKey(EndpointKind.TOPIC_ENDPOINT, "audit");
    private static final EndpointKey DEAD = new EndpointKey(EndpointKind.QUEUE, "#DEAD_MSG_QUEUE");
    private static final TopicFilter NEWS = TopicFilter.of("news");

    private final SettableClock clock = new SettableClock();
    private final InMemoryBroker broker = InMemoryBroker.start(clock, settings -> settings);
    private final Transfers transfers = broker.broker().routing().transfers("default");
    private CommitTicket ticket = new CommitTicket(1, 0);

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void aTopicsMessageReachesOnlyItsOwnSubscriptionAndSurvivesARestart() {
        transfers.adoptSubscription("audit", NEWS, "colour = 'red'");
        transfers.adoptSubscription("other", NEWS, "");

        add(AUDIT, Message.to(TopicName.of("news")).text("old").retained(true));
        broker.reopen("default");

        assertThat(texts(AUDIT)).containsExactly("old");
        assertThat(texts(new EndpointKey(AUDIT.kind(), "other"))).isEmpty();
        assertThat(broker.administration().snapshot("news")).isEmpty();
    }

    @Test
    void theFirstSubscriberClaimsASubscriptionWithItsMessages() {
        transfers.adoptSubscription("audit", NEWS, "a=1");
        add(AUDIT, Message.to(TopicName.of("news")).text("old"));
        var request = new DurableSubscription("audit", NEWS, "a = 1", DurableSubscription.Sharing.UNSHARED, true);

        broker.broker()
                .routing()
                .subscribe(
                        Caller.client("default", new ClientIdentity("alice", ClientIdentity.IN_SERVER, false)),
                        request);

        EndpointSettings settings = broker.administration()
                .endpoint(AUDIT.kind(), "audit")
                .orElseThrow()
                .settings();
        assertThat(settings.owner()).isEqualTo("alice");
        assertThat(settings.permission()).isEqualTo(Permission.NO_ACCESS);
        assertThat(settings.accessType()).isEqualTo(AccessType.EXCLUSIVE);
        assertThat(texts(AUDIT)).containsExactly("old");
    }

    @Test
    void aQueueThatWouldDiscardRefusesAndACancelledBatchIsNotStored() {
        createOrders(Map.of("maxMsgSpoolBytes", 2_000, "rejectMsgToSenderOnDiscardBehavior", "never"));

        assertThatThrownBy(() -> add(ORDERS, order("a".repeat(3_000)))).hasMessageContaining("maxMsgSpoolBytes");
        broker.vpn().commit(WorkUnit.resolving(ticket.next(0)));
        assertThatThrownBy(() -> add(ORDERS, order("late"))).hasMessageContaining("nothing was stored");

        assertThat(texts(ORDERS)).isEmpty();
    }

    @Test
    void aDeadLetterCanBeRetriedToItsSource() {
        createOrders(Map.of());

        transfers.add(
                DEAD,
                List.of(new ImportedMessage(order("dead").build(), 0, Optional.of(ORDERS), false)),
                ticket.next(0));
        messages(DEAD).retry("");

        assertThat(texts(ORDERS)).containsExactly("dead");
    }

    @Test
    void theLastValueIsTheOneThatWasSentLast() {
        createOrders(Map.of("lastValueKey", "key"));
        publish(order("second").property("key", "a").senderTimestampMillis(2));

        add(ORDERS, order("first").property("key", "a").senderTimestampMillis(1));
        assertThat(texts(ORDERS)).containsExactly("second");

        transfers.hold(ORDERS);
        publish(order("fourth").property("key", "a").senderTimestampMillis(4));
        add(ORDERS, order("third").property("key", "a").senderTimestampMillis(3));
        assertThat(texts(ORDERS)).containsExactly("third");

        transfers.release(ORDERS);
        assertThat(texts(ORDERS)).containsExactly("fourth");
    }

    @Test
    void aReplayDoesNotOvertakeTheHeldValueThatWouldReplaceIt() {
        createLog();
        createOrders(Map.of("maxMsgSpoolUsage", 0));
        transfers.hold(ORDERS);
        publish(order("older"));
        logOnly(Map.of("maxMsgSpoolUsage", 0), Message.to(TopicName.of("news")).text("newer"));
        var replays = broker.replay();
        ReplayRequest all = ReplayRequest.from(new ReplayStart.Beginning());

        assertThatThrownBy(() -> replays.preview(MANAGEMENT, ORDERS.kind(), "orders", all))
                .hasMessageContaining("migration hold");
        assertThatThrownBy(() -> replays.start(MANAGEMENT, ORDERS.kind(), "orders", all))
                .hasMessageContaining("migration hold");

        transfers.release(ORDERS);
        replays.start(MANAGEMENT, ORDERS.kind(), "orders", all);
        await().untilAsserted(() -> assertThat(texts(ORDERS)).containsExactly("newer"));
    }

    @Test
    void theHeldValueOfAKeyFollowsAReplayAndReplacesNoneOfItsCopies() {
        createLog();
        createOrders(Map.of("lastValueKey", "key"));
        transfers.hold(ORDERS);
        publish(order("older").property("key", "a"));
        logOnly(
                Map.of("lastValueKey", "key"),
                Message.to(TopicName.of("news")).text("newer").property("key", "a"));

        broker.replay().start(MANAGEMENT, ORDERS.kind(), "orders", ReplayRequest.from(new ReplayStart.Beginning()));
        await().until(() -> texts(ORDERS).contains("newer"));
        transfers.release(ORDERS);

        assertThat(texts(ORDERS)).containsExactly("older", "newer", "older");
    }

    /** Publishes a message to {@code news} that the queue skips, but that its replay finds. */
    private void logOnly(Map<String, ?> attributes, MessageBuilder message) {
        Map<String, Object> closed = new HashMap<>(attributes);
        closed.putAll(Map.of("ingressEnabled", false, "rejectMsgToSenderOnDiscardBehavior", "never"));
        changeOrders(closed);
        broker.administration().addSubscription(ORDERS.kind(), "orders", TopicFilter.of("news"));
        publish(message);
    }

    private void createLog() {
        broker.administration()
                .createReplayLog(
                        "all",
                        ReplayLogSettings.DEFAULTS.with(
                                Map.of("ingressEnabled", true, "egressEnabled", true, "maxSpoolUsage", 1)));
    }

    static Stream<Map<String, ?>> lastValueSettings() {
        return Stream.of(Map.of("maxMsgSpoolUsage", 0), Map.of("lastValueKey", "key"));
    }

    @ParameterizedTest
    @MethodSource("lastValueSettings")
    void aMovedMessageDoesNotOvertakeTheHeldValueThatWouldReplaceIt(Map<String, ?> settings) {
        createOrders(settings);
        transfers.adoptSubscription("audit", NEWS, "");
        transfers.hold(ORDERS);
        publish(order("older").property("key", "a"));
        publish(Message.to(TopicName.of("news")).text("newer").property("key", "a"));
        long msgId = messages(AUDIT).after(0, 1).get(0).msgId();
        MessageAction move = new MessageAction.Move("orders");

        assertThatThrownBy(() -> messages(AUDIT).act(msgId, move, Duration.ZERO))
                .hasMessageContaining("migration hold");

        transfers.release(ORDERS);
        messages(AUDIT).act(msgId, move, Duration.ZERO);
        assertThat(texts(ORDERS)).containsExactly("newer");
    }

    /** A scheduled message bypasses the hold, and counts as a value when it is retried after its delivery time. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRetriedMessageDoesNotOvertakeTheHeldValueThatWouldReplaceIt(boolean edited) {
        createOrders(Map.of("lastValueKey", "key"));
        transfers.hold(ORDERS);
        publish(order("older").property("key", "a"));
        publish(order("newer").property("key", "a").deliveryTimeMillis(clock.millis() + 500));
        broker.advance(Duration.ofSeconds(1));
        messages(ORDERS).deadLetter("");
        EndpointMessages dead = messages(DEAD);
        long msgId = dead.after(0, 1).get(0).msgId();
        Runnable retry = edited ? () -> dead.editAndRetry(msgId, "newer") : () -> dead.retryOne(msgId);

        assertThatThrownBy(retry::run).hasMessageContaining("migration hold");

        transfers.release(ORDERS);
        retry.run();
        assertThat(texts(ORDERS)).containsExactly("newer");
    }

    @Test
    void aValueFromBeforeTheHoldCanBeRetried() {
        createOrders(Map.of("lastValueKey", "key"));
        publish(order("older").property("key", "a"));
        messages(ORDERS).deadLetter("");
        transfers.hold(ORDERS);
        publish(order("newer").property("key", "a"));

        messages(DEAD).retry("");
        assertThat(texts(ORDERS)).containsExactly("older");

        transfers.release(ORDERS);
        assertThat(texts(ORDERS)).containsExactly("newer");
    }

    @Test
    void aHeldValueDoesNotReplaceALaterScheduledOneWhichCanStillBeCancelled() {
        createOrders(Map.of("maxMsgSpoolUsage", 0));
        transfers.hold(ORDERS);
        publish(order("older"));
        publish(order("newer").deliveryTimeMillis(Long.MAX_VALUE / 2).property(KeyProperties.SCHEDULE_KEY, "k"));

        transfers.release(ORDERS);
        assertThat(messages(ORDERS).after(0, 10)).singleElement().returns(MessageState.DELAYED, MessageView::state);

        publish(order("").property(KeyProperties.CANCEL_SCHEDULED, "k"));
        assertThat(messages(ORDERS).count()).isZero();
    }

    @Test
    void aDuplicateIdIsRememberedButDropsNoImport() {
        createOrders(Map.of());

        add(ORDERS, order("moved").property("_AMQ_DUPL_ID", "a"));
        publish(order("repeated").property("_AMQ_DUPL_ID", "a"));
        add(ORDERS, order("moved again").property("_AMQ_DUPL_ID", "a"));

        assertThat(texts(ORDERS)).containsExactly("moved", "moved again");
    }

    @Test
    void aHoldEndsInOrderWhileASenderGoesOn() {
        transfers.hold(ORDERS);
        createOrders(Map.of());
        broker.reopen("default");
        AtomicInteger sent = new AtomicInteger();
        AtomicBoolean stop = new AtomicBoolean();
        CompletableFuture<Void> sender = CompletableFuture.runAsync(() -> {
            while (!stop.get()) {
                publish(order(String.valueOf(sent.incrementAndGet())));
            }
        });
        await().until(() -> sent.get() > 1_200);

        add(ORDERS, order("0"));
        while (isHeld()) {
            transfers.release(ORDERS);
        }
        stop.set(true);
        sender.join();

        assertThat(texts(ORDERS))
                .isEqualTo(IntStream.rangeClosed(0, sent.get())
                        .mapToObj(String::valueOf)
                        .toList());
    }

    @Test
    void aHoldLastsUntilItsPreparedMessagesHaveArrived() {
        createOrders(Map.of());
        transfers.hold(ORDERS);
        BranchId branch = BranchId.parse("1:01:01");
        broker.vpn()
                .prepare(branch, WorkUnit.publishing(order("prepared").build()))
                .orThrow();

        assertThat(transfers.release(ORDERS)).isFalse();
        broker.vpn().commitPrepared(branch).orThrow();
        publish(order("next"));
        assertThat(texts(ORDERS)).containsExactly("prepared", "next");

        transfers.release(ORDERS);
        assertThat(isHeld()).isFalse();
    }

    /** The first message refills the emptied staging queue, and the second follows it in the same entry. */
    @Test
    void aTransactionThatSpansAReleaseKeepsItsOrder() {
        createOrders(Map.of("lastValueKey", "key"));
        transfers.hold(ORDERS);
        BranchId branch = BranchId.parse("1:01:01");
        WorkUnit unit = WorkUnit.publishing(order("older").property("key", "a").build());
        unit.publish(order("newer")
                .property("key", "a")
                .deliveryTimeMillis(clock.millis() + 60_000)
                .build());
        broker.vpn().prepare(branch, unit).orThrow();
        broker.advance(Duration.ofMinutes(1));
        transfers.release(ORDERS);

        broker.vpn().commitPrepared(branch).orThrow();
        transfers.release(ORDERS);

        assertThat(texts(ORDERS)).containsExactly("newer");
    }

    @Test
    void aMessageThatWasPreparedBeforeAHoldArrivesInTheOrderOfItsCommit() {
        createOrders(Map.of());
        BranchId branch = BranchId.parse("1:01:01");
        broker.vpn()
                .prepare(branch, WorkUnit.publishing(order("prepared").build()))
                .orThrow();
        transfers.hold(ORDERS);
        publish(order("held"));

        broker.vpn().commitPrepared(branch).orThrow();

        assertThat(texts(ORDERS)).isEmpty();
        transfers.release(ORDERS);
        assertThat(texts(ORDERS)).containsExactly("held", "prepared");
    }

    @ParameterizedTest
    @MethodSource("limits")
    void aLimitThatChangesDuringAHoldAppliesAtOnce(Map<String, ?> limit) {
        createOrders(Map.of());
        transfers.hold(ORDERS);
        publish(order("a"));
        MessageBuilder large = order("b".repeat(3_000)).priority(0);

        changeOrders(limit);
        assertThatThrownBy(() -> publish(large)).hasMessageContaining("orders' refused");

        changeOrders(Map.of());
        publish(large);
        transfers.release(ORDERS);
        assertThat(texts(ORDERS)).hasSize(2);
    }

    @ParameterizedTest
    @MethodSource("limits")
    void aHoldGetsTheLimitsOfAnEndpointThatIsCreatedLater(Map<String, ?> limit) {
        transfers.hold(ORDERS);
        createOrders(limit);
        broker.reopen("default");

        assertThatThrownBy(() -> publish(order("b".repeat(3_000)).priority(0))).hasMessageContaining("orders' refused");
    }

    static Stream<Map<String, ?>> limits() {
        return Stream.of(
                Map.of("ingressEnabled", false, "rejectMsgToSenderOnDiscardBehavior", "always"),
                Map.of("maxMsgSize", 2_000),
                Map.of("maxMsgSpoolBytes", 2_000),
                Map.of("rejectLowPriorityMsgEnabled", true, "rejectLowPriorityMsgLimit", 0));
    }

    @Test
    void aHeldQueueThatStopsBeingALastValueQueueKeepsEveryLaterMessage() {
        createOrders(Map.of("maxMsgSpoolUsage", 0));
        transfers.hold(ORDERS);
        changeOrders(Map.of());

        publish(order("a"));
        publish(order("b"));
        transfers.release(ORDERS);

        assertThat(texts(ORDERS)).containsExactly("a", "b");
    }

    @Test
    void aQueueWithHeldMessagesCannotBecomeALastValueQueue() {
        createOrders(Map.of());
        publish(order("a"));
        transfers.hold(ORDERS);
        publish(order("b"));

        assertThatThrownBy(() -> changeOrders(Map.of("maxMsgSpoolUsage", 0))).hasMessageContaining("2 messages");
    }

    private void changeOrders(Map<String, ?> attributes) {
        broker.administration()
                .changeEndpoint(
                        ORDERS.kind(),
                        "orders",
                        EndpointSettings.standard(ORDERS.kind()).with(attributes),
                        -1);
    }

    @Test
    void deletingAnEndpointDeletesItsStagingQueue() {
        createOrders(Map.of());
        transfers.hold(ORDERS);
        publish(order("held"));

        broker.administration().deleteEndpoint(ORDERS.kind(), "orders");
        broker.reopen("default");

        assertThat(broker.administration().endpoint(EndpointKind.QUEUE, ORDERS.stagingQueue()))
                .isEmpty();
        assertThat(broker.administration().statistics().spooledMsgCount()).isZero();
    }

    @Test
    void aPlanToPruneAnEndpointCountsItsHeldMessages() {
        createOrders(Map.of());
        publish(order("waiting"));
        transfers.hold(ORDERS);
        publish(order("held"));

        ImportPlan plan =
                broker.broker().definitions().importDocument(DefinitionTexts.ofDefault(""), DefinitionTexts.PRUNE);

        assertThat(plan.changes())
                .filteredOn(change -> change.name().equals("orders"))
                .extracting(PlannedChange::messages)
                .containsExactly(2L);
    }

    @Test
    void aReleaseLeavesAnUncachedArrivalForTheNextOne() {
        createOrders(Map.of());
        transfers.hold(ORDERS);
        publish(order("a"));
        VpnCore core = core();
        StagingRelease release = new StagingRelease(
                core, core.endpoint(EndpointKind.QUEUE, ORDERS.stagingQueue()), core.endpoint(ORDERS.kind(), "orders"));
        publish(order("b"));
        core.reader().clear();

        broker.store("default").failReads(true);
        assertThat(core.offer(release).await().orThrow().messages()).isOne();
        broker.store("default").failReads(false);

        transfers.release(ORDERS);
        assertThat(texts(ORDERS)).containsExactly("a", "b");
    }

    @Test
    void anImportIsComparedWithALastValueThatIsNotCached() {
        createOrders(Map.of("lastValueKey", "key"));
        publish(order("second").property("key", "a").senderTimestampMillis(2));
        core().reader().clear();

        add(ORDERS, order("first").property("key", "a").senderTimestampMillis(1));

        assertThat(texts(ORDERS)).containsExactly("second");
    }

    private VpnCore core() {
        return Objects.requireNonNull(EngineInternals.core((EngineBroker) broker.broker(), "default"));
    }

    @Test
    void idsFromAnotherOriginRemoveNothing() {
        createOrders(Map.of());
        publish(order("a"));
        ReplicationGroupMsgId id = messages(ORDERS).after(0, 1).get(0).replicationGroupMsgId();

        transfers.remove(ORDERS, id.origin() + 1, List.of(id.msgId()));
        assertThat(texts(ORDERS)).containsExactly("a");

        transfers.remove(ORDERS, id.origin(), List.of(id.msgId(), id.msgId() + 1));
        assertThat(texts(ORDERS)).isEmpty();
    }

    private boolean isHeld() {
        return transfers.backlogs().stream().anyMatch(EndpointBacklog::staged);
    }

    private void createOrders(Map<String, ?> attributes) {
        broker.administration()
                .createEndpoint(
                        ORDERS.kind(),
                        "orders",
                        EndpointSettings.standard(ORDERS.kind()).with(attributes),
                        List.of());
    }

    private static MessageBuilder order(String text) {
        return Message.to(TopicName.queueTopic("orders")).text(text);
    }

    private void publish(MessageBuilder message) {
        broker.vpn().commit(WorkUnit.publishing(message.build())).orThrow();
    }

    private void add(EndpointKey endpoint, MessageBuilder message) {
        ticket = ticket.next(0);
        transfers.add(endpoint, List.of(new ImportedMessage(message.build(), 0, Optional.empty(), false)), ticket);
    }

    private EndpointMessages messages(EndpointKey endpoint) {
        return broker.administration().messages(endpoint.kind(), endpoint.name());
    }

    private List<String> texts(EndpointKey endpoint) {
        Browse browse =
                broker.broker().redelivery().browse(Caller.management("default"), endpoint.kind(), endpoint.name(), "");
        return Stream.generate(browse::next)
                .takeWhile(Objects::nonNull)
                .map(stored -> new String(stored.message().body(), UTF_8))
                .toList();
    }
}
