package io.reprise.broker.engine.slot;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.LargeMessages;
import io.reprise.broker.engine.fixture.ReceiverFixture;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.store.InMemorySlots;
import io.reprise.broker.engine.store.InMemoryVpnStore.Call;
import io.reprise.broker.engine.store.InMemoryVpnStore.Fault;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Replay;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Leases, folds and fences on the in-memory store. Each transaction acknowledges a message of {@code q} and sends one to {@code r}. */
class SlotTest extends ReceiverFixture {
    private static final String VPN = Broker.DEFAULT_VPN;

    @SuppressWarnings("NullAway.Init")
    private ConsumerSession session;

    private VpnSpi vpn() {
        return broker.broker().vpn(VPN);
    }

    private InMemorySlots table() {
        return broker.store(VPN).slotTable();
    }

    private SlotLease lease() {
        return lease(TestVpn.message("r", "out"));
    }

    private SlotLease lease(Message output) {
        publish("q", "in");
        session = bind("q").openSession();
        return vpn().leaseSlot(WorkUnit.acknowledging(TestVpn.next(session)).publish(output));
    }

    private SlotLease committed(SlotLease lease) {
        assertThat(table().write(lease)).isTrue();
        table().commit(lease);
        return lease;
    }

    private CommitOutcome complete(SlotLease lease) {
        return vpn().completeSlot(lease.id(), true).await();
    }

    private void awaitCommitted() {
        soon().untilAsserted(() ->
                assertThat(List.of(backlog("q"), backlog("r"))).containsExactly(List.of(), List.of("out:0")));
    }

    private void assertRedelivered() {
        assertThat(TestVpn.text(TestVpn.next(bind("q").openSession()))).isEqualTo("in");
        assertThat(backlog("r")).isEmpty();
    }

    @Test
    void aCommittedSlotIsFoldedOnceAndThenCleared() {
        SlotLease lease = committed(lease());

        assertThat(complete(lease)).isInstanceOf(CommitOutcome.Stored.class);
        broker.reopen(VPN);

        awaitCommitted();
        soon().until(() -> {
            clock.advance(SlotPool.CLEAR_AFTER);
            return table().units() == 0;
        });
    }

    @Test
    void anUnwrittenSlotIsFencedBeforeItsMessageReturns() {
        SlotLease lease = lease();

        assertThat(complete(lease)).isEqualTo(FoldOperation.ROLLED_BACK);

        assertThat(table().write(lease)).isFalse();
        assertThat(TestVpn.next(session).deliveryCount()).isEqualTo(2);
    }

    @Test
    void anAbandonedLeaseExpires() {
        SlotLease lease = lease();
        session.close();

        broker.advance(SlotLeases.LEASE_LIMIT);

        assertRedelivered();
        assertThat(table().write(lease)).isFalse();
    }

    @Test
    void aTakeoverFencesAnUnwrittenSlot() {
        SlotLease lease = lease();

        broker.reopen(VPN);

        assertThat(table().write(lease)).isFalse();
        assertRedelivered();
    }

    @ParameterizedTest
    @EnumSource(Fault.class)
    void aCrashDuringTheFoldLeavesOneOutput(Fault fault) {
        SlotLease lease = committed(vpn().leaseSlot(WorkUnit.publishing(TestVpn.message("r", "out"))));
        broker.store(VPN).failNext(Call.APPEND, fault);

        assertThat(complete(lease)).isNotInstanceOf(CommitOutcome.Stored.class);

        soon().ignoreExceptions().until(() -> backlog("r").equals(List.of("out:0")));
    }

    @Test
    void aRefusedFoldIsRepeated() {
        SlotLease lease = committed(lease());
        broker.store(VPN).refuseNextAppend("refused by the test");

        complete(lease);

        awaitCommitted();
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void aLockedSlotHoldsOnlyItsOwnMessagesAndRaisesAnAlarm(boolean takeover, boolean commits) {
        SlotLease lease = lease();
        table().write(lease);
        session.close();
        if (takeover) {
            broker.reopen(VPN);
        }
        assertThat(complete(lease)).isInstanceOf(CommitOutcome.Unknown.class);
        publish("q", "other");
        ConsumerSession next = bind("q").openSession();
        Delivery other = TestVpn.next(next);
        assertThat(TestVpn.text(other)).isEqualTo("other");
        broker.vpn().commit(WorkUnit.acknowledging(other)).orThrow();
        next.close();
        broker.advance(SlotLeases.LOCK_LIMIT);
        soon().until(() -> broker.ownerAlarms().isActive(AlarmCode.SLOT_LOCKED, VPN, ""));

        if (commits) {
            table().commit(lease);
            awaitCommitted();
        } else {
            table().rollBack(lease);
            assertRedelivered();
        }
        soon().until(() -> !broker.ownerAlarms().isActive(AlarmCode.SLOT_LOCKED, VPN, ""));
    }

    enum Order {
        EXCLUSIVE("accessType", "exclusive"),
        GROUPS("groupOrderEnabled", true),
        PARTITIONS("partitionCount", 2L);

        final String attribute;

        @SuppressWarnings("ImmutableEnumChecker")
        final Object value;

        Order(String attribute, Object value) {
            this.attribute = attribute;
            this.value = value;
        }
    }

    /** What happens while the slot is locked. */
    enum Change {
        NEW_OWNER,
        NEW_CONSUMER,
        CANCELLED_REPLAY,
        /** The consumer stops waiting for the outcome, and asks for its next message. */
        NONE
    }

    @ParameterizedTest
    @CsvSource({
        "EXCLUSIVE,NEW_OWNER,true",
        "EXCLUSIVE,NEW_OWNER,false",
        "EXCLUSIVE,NEW_CONSUMER,false",
        "EXCLUSIVE,CANCELLED_REPLAY,true",
        "EXCLUSIVE,CANCELLED_REPLAY,false",
        "EXCLUSIVE,NONE,true",
        "EXCLUSIVE,NONE,false",
        "GROUPS,NEW_OWNER,false",
        "GROUPS,NONE,false",
        "PARTITIONS,NEW_OWNER,false",
        "PARTITIONS,NONE,false"
    })
    void laterMessagesWaitForTheOutcomeOfALockedSlot(Order order, Change change, boolean commits) {
        set(order.attribute, order.value);
        ReplayLogs.enable(broker.administration());
        List.of("first", "second", "third").forEach(this::publishInOneGroup);
        ConsumerFlow flow = bind("q");
        session = flow.openSession();
        SlotLease lease =
                vpn().leaseSlot(WorkUnit.acknowledging(TestVpn.next(session)).acknowledge(TestVpn.next(session)));
        table().write(lease);

        apply(change, flow);
        assertThat(complete(lease)).isInstanceOf(CommitOutcome.Unknown.class);

        assertThat(TestVpn.nextText(session)).isNull();
        if (commits) {
            table().commit(lease);
        } else {
            table().rollBack(lease);
        }
        complete(lease);
        for (String text : commits ? List.of("third") : List.of("first", "second", "third")) {
            Delivery next = TestVpn.next(session);
            assertThat(TestVpn.text(next)).isEqualTo(text);
            broker.vpn().commit(WorkUnit.acknowledging(next)).orThrow();
        }
    }

    private void publishInOneGroup(String text) {
        Message message = Message.to(TopicName.of("q"))
                .property("JMSXGroupID", "g")
                .text(text)
                .build();
        broker.vpn().commit(WorkUnit.publishing(message)).orThrow();
    }

    private void apply(Change change, ConsumerFlow flow) {
        if (change == Change.NONE) {
            return;
        }
        session.close();
        flow.close();
        if (change == Change.NEW_OWNER) {
            broker.reopen(VPN);
        } else if (change == Change.CANCELLED_REPLAY) {
            Replay replays = broker.replay();
            replays.start(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning()));
            replays.cancel(MANAGEMENT, EndpointKind.QUEUE, "q");
        }
        session = bind("q").openSession();
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void aReplayDoesNotRestoreTheMessageOfAnUnfencedSlot(boolean cancelled, boolean commits) {
        SlotLease lease = leaseAndRestoreBacklog(cancelled);

        if (commits) {
            table().commit(lease);
            complete(lease);
            awaitCommitted();
        } else {
            table().rollBack(lease);
            complete(lease);
            assertThat(TestVpn.next(session).deliveryCount()).isEqualTo(2);
        }
    }

    @Test
    void aRestoredMessageReturnsEvenIfItsFailedAttemptIsNotStored() {
        SlotLease lease = leaseAndRestoreBacklog(true);
        table().rollBack(lease);
        broker.store(VPN).refuseNextAppend("refused by the test");

        complete(lease);

        assertThat(TestVpn.text(TestVpn.next(session))).isEqualTo("in");
    }

    /** Writes a slot, and then cancels a replay or runs one that keeps the backlog. A later message must be delivered first. */
    private SlotLease leaseAndRestoreBacklog(boolean cancelled) {
        ReplayLogs.enable(broker.administration());
        SlotLease lease = lease();
        table().write(lease);
        Replay replays = broker.replay();
        ReplayRequest all = ReplayRequest.from(new ReplayStart.Beginning());
        if (cancelled) {
            replays.start(MANAGEMENT, EndpointKind.QUEUE, "q", all);
            replays.cancel(MANAGEMENT, EndpointKind.QUEUE, "q");
        } else {
            replays.start(
                    MANAGEMENT, EndpointKind.QUEUE, "q", new ReplayRequest(all.from(), all.to(), 0, "unset = 1", true));
        }
        publish("q", "other");
        Delivery other = TestVpn.next(session);
        assertThat(TestVpn.text(other)).isEqualTo("other");
        broker.vpn().commit(WorkUnit.acknowledging(other)).orThrow();
        return lease;
    }

    @Test
    void aLockWithoutAUnitKeepsTheNextOwnerFromServing() {
        SlotLease lease = lease();
        table().lock(lease);

        broker.store(VPN).takeOver();

        soon().until(() -> broker.ownerAlarms().list(VPN).stream()
                .anyMatch(alarm -> alarm.detail().contains("commit_slot")));
        table().rollBack(lease);
        soon().ignoreExceptions().until(() -> backlog("q").size() == 1);
    }

    @Test
    void aLeaseReservesQuotaUntilItIsResolved() {
        set("maxMsgSpoolUsage", 1L);
        Message large = TestVpn.message("q", "x".repeat(600_000));
        SlotLease first = vpn().leaseSlot(WorkUnit.publishing(large));

        assertThatThrownBy(() -> vpn().leaseSlot(WorkUnit.publishing(large))).hasMessageContaining("maxMsgSpoolUsage");
        complete(first);
        SlotLease second = committed(vpn().leaseSlot(WorkUnit.publishing(large)));
        set("ingressEnabled", false);

        assertThat(complete(second)).isInstanceOf(CommitOutcome.Stored.class);
        assertThat(backlog("q")).hasSize(1);
    }

    @Test
    void aLargeBodyOfALockedSlotSurvivesATakeover() {
        SlotLease lease = lease(LargeMessages.upload(vpn(), "r", LargeMessages.CHUNKED));
        table().write(lease);
        vpn().leaseSlot(WorkUnit.publishing(LargeMessages.upload(vpn(), "r", LargeMessages.CHUNKED)));

        broker.reopen(VPN);
        soon().until(() -> broker.store(VPN).uploadedBytes() == LargeMessages.CHUNKED);
        table().commit(lease);

        assertThat(TestVpn.next(bind("r").openSession()).message().body()).hasSize(LargeMessages.CHUNKED);
    }

    @ParameterizedTest
    @ValueSource(ints = {LargeMessages.CHUNKED, 600_000})
    void theUploadOfARecoveredSlotIsDeletedWhenItRollsBack(int bytes) {
        SlotLease lease = lease(
                bytes == LargeMessages.CHUNKED
                        ? LargeMessages.upload(vpn(), "r", bytes)
                        : TestVpn.message("r", "x".repeat(bytes)));
        table().write(lease);
        long uploaded = broker.store(VPN).uploadedBytes();
        vpn().leaseSlot(WorkUnit.publishing(LargeMessages.upload(vpn(), "r", LargeMessages.CHUNKED)));
        broker.reopen(VPN);
        soon().until(() -> broker.store(VPN).uploadedBytes() == uploaded);

        table().rollBack(lease);

        assertThat(uploaded).isGreaterThanOrEqualTo(bytes);
        soon().until(() -> broker.store(VPN).uploadedBytes() == 0);
    }

    @Test
    void deletedSlotsFailOneTransactionAndAreReplaced() {
        SlotLease lease = lease();
        table().deleteAll();

        assertThat(table().write(lease)).isFalse();
        assertThat(complete(lease)).isEqualTo(FoldOperation.ROLLED_BACK);

        complete(committed(
                vpn().leaseSlot(WorkUnit.acknowledging(TestVpn.next(session)).publish(TestVpn.message("r", "out")))));
        awaitCommitted();
    }

    @Test
    void anOverwrittenSlotIsReported() {
        SlotLease lease = committed(lease());
        committed(new SlotLease(
                lease.id(), lease.epoch(), lease.sequence(), new byte[Long.BYTES], lease.statement(), lease.token()));
        List<String> logged = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(SlotLeases.class.getName());
        log.setFilter(entry -> !logged.add(entry.getMessage()));
        try {
            complete(lease);
        } finally {
            log.setFilter(null);
        }

        assertThat(logged).anyMatch(line -> line.contains("row " + lease.id().slot() + " of commit_slot"));
        assertRedelivered();
    }

    @Test
    void aUnitThatTheBrokerDidNotIssueIsIgnored() {
        SlotLease lease = lease();
        byte[] altered = lease.unit().clone();
        altered[altered.length / 2] ^= 1;
        committed(
                new SlotLease(lease.id(), lease.epoch(), lease.sequence(), altered, lease.statement(), lease.token()));

        broker.reopen(VPN);

        assertRedelivered();
    }
}
