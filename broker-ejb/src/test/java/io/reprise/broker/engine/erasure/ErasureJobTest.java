package io.reprise.broker.engine.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.store.InMemorySlots;
import io.reprise.broker.engine.store.InMemoryVpnStore.Call;
import io.reprise.broker.engine.store.InMemoryVpnStore.Fault;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.erasure.ErasureCriteria;
import io.reprise.broker.model.erasure.ErasureState;
import io.reprise.broker.model.erasure.ErasureView;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ErasureJobTest extends ErasureFixture {
    private static final BranchId BRANCH = new BranchId(1, new byte[] {1}, new byte[] {1});

    private void assertWaits(String id, String obstacle) {
        pass(3);
        assertThat(view(id).waitingFor()).singleElement().asString().contains(obstacle);
    }

    @Test
    void messageInFlightIsErasedWhenItsAttemptFails() {
        publishBoth("t");
        ConsumerSession session = broker.consume("q");
        Delivery delivery = TestVpn.next(session);
        String id = start(CUSTOMER);
        assertWaits(id, "message 1 on queue 'q', which is in flight");

        fail(delivery);

        assertThat(TestVpn.text(TestVpn.next(session))).isEqualTo(KEPT);
        complete(id);
        assertGone();
    }

    @Test
    void copyThatIsMadeDuringTheJobIsErased() {
        broker.createQueue("copies");
        long msgId = publishBoth("t");
        Delivery delivery = TestVpn.next(broker.consume("q"));
        String id = start(CUSTOMER);

        broker.administration
                .messages(EndpointKind.QUEUE, "copies")
                .copyFrom("q", new ReplicationGroupMsgId(broker.originBits(), msgId));
        broker.acknowledge(delivery);
        complete(id);

        assertGone();
        assertThat(broker.spooled("copies")).isZero();
    }

    @Test
    void laterMessageIsKept() {
        publishBoth("t");
        Delivery delivery = TestVpn.next(broker.consume("q"));
        String id = start(CUSTOMER);

        long later = publish(of(GONE, "t"));
        broker.acknowledge(delivery);
        complete(id);

        assertThat(broker.messageIdsOn("q")).containsExactly(later - 1, later);
    }

    @ParameterizedTest
    @CsvSource({"true,1", "false,1", "true,50000", "false,50000"})
    void preparedSendIsErasedWhenItsTransactionEnds(boolean commits, int repeats) {
        broker.vpn
                .prepare(
                        BRANCH,
                        WorkUnit.publishing(
                                        of(GONE, "t").text(GONE.repeat(repeats)).build())
                                .publish(of(KEPT, "t").build()))
                .orThrow();
        String id = start(CUSTOMER);
        broker = broker.restarted();
        assertWaits(id, "prepared transaction " + BRANCH);

        (commits ? broker.vpn.commitPrepared(BRANCH) : broker.vpn.rollbackPrepared(BRANCH)).orThrow();

        assertThat(places(complete(id))).containsEntry("transaction", 1L);
        assertGone();
        assertThat(drain("q")).isEqualTo(commits ? List.of(KEPT) : List.of());
    }

    @Test
    void preparedAcknowledgementHoldsItsMessage() {
        publish(of(GONE, "t"));
        broker.vpn
                .prepare(BRANCH, WorkUnit.acknowledging(TestVpn.next(broker.consume("q"))))
                .orThrow();
        String id = start(CUSTOMER);
        assertWaits(id, "held by prepared transaction " + BRANCH);

        broker.vpn.rollbackPrepared(BRANCH).orThrow();

        complete(id);
        assertGone();
    }

    @Test
    void unrelatedTransactionDoesNotDelayTheJob() {
        broker.vpn.prepare(BRANCH, WorkUnit.publishing(of(KEPT, "t").build())).orThrow();
        publish(of(GONE, "t"));

        erase(CUSTOMER);

        broker = broker.restarted();
        broker.vpn.commitPrepared(BRANCH).orThrow();
        assertThat(drain("q")).containsExactly(KEPT);
    }

    @Test
    void unitInASlotIsErasedAfterItsFold() {
        SlotLease lease = broker.vpn.leaseSlot(both("t", UnaryOperator.identity()));
        InMemorySlots slots = broker.rows().slotTable();
        slots.write(lease);
        String id = start(CUSTOMER);
        assertWaits(id, "shared transaction in slot");

        slots.commit(lease);
        broker.vpn.completeSlot(lease.id(), true).await().orThrow();
        complete(id);

        assertGone();
        assertThat(slots.units()).isZero();
        assertThat(drain("q")).containsExactly(KEPT);
    }

    static Stream<Arguments> faults() {
        return Stream.of(
                        Call.READ,
                        Call.REWRITE_ENTRY,
                        Call.DELETE_UPLOADS,
                        Call.WRITE_CHECKPOINT,
                        Call.READ_HISTORY,
                        Call.WRITE_HISTORY)
                .flatMap(call -> Stream.of(Fault.values())
                        .flatMap(
                                fault -> Stream.of(Arguments.of(call, fault, true), Arguments.of(call, fault, false))));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void jobSurvivesAFailedCallAndARestartAfterIt(Call call, Fault fault, boolean restarts) {
        publishBoth("t");
        publish(of(GONE, "t").text(GONE.repeat(50_000)));
        Delivery delivery = TestVpn.next(broker.consume("q"));
        String id = start(CUSTOMER);
        fail(delivery);

        broker.rows().failNext(call, fault);
        while (broker.rows().willFail(call)) {
            assertThat(view(id).state()).isNotEqualTo(ErasureState.COMPLETE);
            pass(1);
        }
        broker = restarts ? broker.restarted() : broker;

        assertThat(complete(id).matchedMsgs()).isEqualTo(2);
        assertGone();
        assertThat(broker.messageIdsOn("q")).containsExactly(2L);
    }

    @Test
    void requestWithAnUnknownOutcomeRunsIfItWasStored() {
        publishBoth("t");
        broker.rows().failNext(Call.WRITE_CHECKPOINT, Fault.DONE_UNKNOWN);

        assertThatThrownBy(() -> start(CUSTOMER)).hasMessageContaining("may not have started");

        complete(erasures().list().get(0).id());
        assertGone();
    }

    @Test
    @Tag("slow")
    void moreMessagesThanARoundHoldsAreAllErased() {
        broker.administration.changeVpn(
                broker.administration.vpn().settings().with(Map.of("maxMsgHistoryUsage", 0)), -1);
        Message message = of(GONE, TopicName.QUEUE_PREFIX + "q").build();
        int count = PageSearch.ROUND_SIZE + 60_000;
        for (int sent = 0; sent < count; sent += 1_000) {
            WorkUnit unit = new WorkUnit();
            Collections.nCopies(1_000, message).forEach(unit::publish);
            commit(unit);
        }
        publish(of(KEPT, "t"));

        assertThat(places(erase(CUSTOMER))).containsEntry("backlog", (long) count);

        assertGone();
        assertThat(drain("q")).containsExactly(KEPT);
    }

    @Test
    void runningAndFinishedJobsAreLimited() {
        publishBoth("t");
        Delivery delivery = TestVpn.next(broker.consume("q"));
        List<String> ids = Stream.generate(() -> start(CUSTOMER))
                .limit(ErasureJobs.MAX_RUNNING)
                .toList();
        assertThatThrownBy(() -> start(CUSTOMER)).hasMessageContaining("already runs 16");
        broker.acknowledge(delivery);
        ids.forEach(this::complete);
        pass(1);

        IntStream.range(0, ErasureJobs.MAX_FINISHED).forEach(i -> erase(CUSTOMER));
        pass(1);
        broker = broker.restarted();

        assertThat(erasures().list())
                .map(ErasureView::id)
                .hasSize(ErasureJobs.MAX_FINISHED)
                .doesNotContainAnyElementsOf(ids);
    }

    @ParameterizedTest
    @CsvSource({"' ','',,criteria", "a =,'',,selector", "'',!t,,leading !", "'','',0,message id", "'','',x,message id"})
    void invalidCriteriaAreRefused(String selector, String filter, @Nullable String msgId, String cause) {
        assertThatThrownBy(() -> start(new ErasureCriteria(
                        selector, filter, Stream.ofNullable(msgId).toList())))
                .isInstanceOf(BrokerException.class)
                .hasMessageContaining(cause);
        assertThat(erasures().list()).isEmpty();
    }

    @Test
    void clientMayNotErase() {
        assertThatThrownBy(() -> broker.replay()
                        .erasures(Caller.client(Broker.DEFAULT_VPN, new ClientIdentity("bob", "", false))))
                .hasMessageContaining("administrator");
    }
}
