package io.reprise.broker.engine.room;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The production quotas, scaled down: a queue and the dead message queue can each take half of the VPN. */
class ReserveTest extends RoomFixture {
    private static final int MESSAGE_BYTES = 5_000;

    ReserveTest() {
        super(TestVpn.start());
        setQuotas(1, 10);
    }

    private void setQuotas(long megabytes, int reservePercent) {
        broker.administration.changeVpn(
                VpnSettings.DEFAULTS.with(Map.of("maxMsgSpoolUsage", megabytes, "spoolReservePercent", reservePercent)),
                -1);
        List.of(STALLED, DMQ).forEach(queue -> change(queue, Map.of("maxMsgSpoolBytes", megabytes * 500_000)));
    }

    private Rejected fill(String queue) {
        return fill(i -> message(queue, MESSAGE_BYTES).ttlMillis(TTL.toMillis()));
    }

    private Rejected spendWeekend() {
        fill(STALLED);
        expire();
        Rejected refusal = fill(STALLED);
        expire();
        return refusal;
    }

    private long bytes(String queue) {
        return broker.queueStatistics(queue).spooledBytes();
    }

    private void replay(String queue) {
        broker.replay().start(MANAGEMENT, QUEUE, queue, ReplayRequest.from(new ReplayStart.Beginning()));
        broker.awaitIdle();
    }

    @Test
    void withoutAReserveOneQueueStopsTheOthersAndIsNamed() {
        setQuotas(1, 0);

        spendWeekend();

        assertThat(bytes(STALLED) + bytes(DMQ)).isEqualTo(1_000_000);
        assertThatThrownBy(this::assertSmallQueueWorks)
                .hasMessageContaining("queue 'invoices' takes the most, 1000000 B");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void anUnreadQueueAndItsDeadLettersLeaveTheReserves(long megabytes) {
        setQuotas(megabytes, 10);

        Rejected refusal = spendWeekend();

        assertThat(List.of(bytes(STALLED), bytes(DMQ))).containsOnly(megabytes * 450_000);
        assertThat(refusal.code()).isEqualTo(ErrorCode.VPN_QUOTA_EXCEEDED);
        assertThat(List.of(
                        refusal.text(),
                        alarm(AlarmCode.VPN_SPOOL_FILLING),
                        alarm(AlarmCode.DEAD_MESSAGE_QUEUE_FILLING)))
                .allSatisfy(text -> assertThat(text).contains("queue 'invoices' takes the most"));
        assertSmallQueueWorks();
    }

    @Test
    void heldMessagesMoveAndSendsResumeOnceTheDeadLettersAreDeleted() {
        spendWeekend();

        purge(DMQ);
        expire();

        assertThat(bytes(STALLED)).isZero();
        assertThat(usage().of(broker.endpointId(STALLED)).sizeBytes()).isEqualTo(450_000);
        assertThat(alarm(AlarmCode.VPN_SPOOL_FILLING)).isEmpty();
        broker.publish(STALLED, "again").orThrow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEmptyQueueIsRefusedForItsDeadLettersUntilTheyAreGone(boolean restart) {
        broker.createQueue("parked", TestVpn.queue().with(Map.of("deadMsgQueue", "")));
        change(DMQ, Map.of("maxMsgSpoolBytes", 0, "respectTtlEnabled", true, "maxTtl", 1, "deadMsgQueue", "parked"));
        spendWeekend();
        expire();
        if (restart) {
            broker.checkpointWholeLog();
            broker = broker.restarted();
            expire();
        }

        assertThat(bytes("parked")).isEqualTo(900_000);
        assertThatThrownBy(broker.publish(STALLED, "one")::orThrow).hasMessageContaining("it holds 900000 B");
        assertSmallQueueWorks();

        broker.administration.deleteEndpoint(QUEUE, "parked", -1);
        assertThat(usage().of(broker.endpointId(STALLED))).isEqualTo(Footprint.NONE);
    }

    @Test
    void aRestartGivesAStalledQueueNoMoreOfTheReserveBeforeItsDeadLettersAreCounted() {
        spendWeekend();
        broker = broker.restarted();

        assertThat(broker.administration.messages(QUEUE, STALLED).deadLetter(""))
                .isZero();

        assertThat(bytes(DMQ)).isEqualTo(450_000);
        assertSmallQueueWorks();
    }

    @Test
    void furtherStalledQueuesLeaveRoomToo() {
        setQuotas(10, 10);
        spendWeekend();

        for (int i = 0; i < 12; i++) {
            createStalled("late" + i);
            assertThat(fill("late" + i).text()).contains("queue 'late" + i + "' refused", "queue 'invoices' takes");
        }
        expire();

        assertSmallQueueWorks();
    }

    @Test
    void aLongBacklogWithFewDeadLettersCanStillRejectAMessage() {
        fill(STALLED);
        expire();
        fill(i -> message(SMALL, MESSAGE_BYTES));

        broker.vpn.reject(TestVpn.next(broker.consume(SMALL))).await().orThrow();

        assertThat(bytes(DMQ)).isEqualTo(450_000 + MESSAGE_BYTES);
    }

    @Test
    void oneTransactionCannotTakeTheReserve() {
        spendWeekend();
        WorkUnit unit = new WorkUnit()
                .withPublishes(
                        Collections.nCopies(19, message(SMALL, MESSAGE_BYTES).build()));

        assertThatThrownBy(broker.vpn.prepare(new BranchId(1, new byte[1], new byte[1]), unit)::orThrow)
                .hasMessageContaining("spoolReservePercent=10");
    }

    @Test
    void aLargeQueueStillReplacesItsLastValues() {
        change(STALLED, Map.of("maxMsgSpoolBytes", 0, "lastValueKey", "sku"));
        fill(i -> message(STALLED, MESSAGE_BYTES).property("sku", i));
        fill(SMALL);

        assertThat(broker.publish(
                        message(STALLED, MESSAGE_BYTES).property("sku", 7).build()))
                .isInstanceOf(CommitOutcome.Stored.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void aReplayWithoutAConsumerLeavesTheReserveAlsoWhenItIsCancelled(long megabytes) {
        setQuotas(megabytes, 10);
        ReplayLogs.enable(broker);
        fill(STALLED);
        change(STALLED, Map.of("maxMsgSpoolBytes", 100_000));
        replay(STALLED);

        assertThat(fill(STALLED).text()).contains("queue 'invoices' takes the most");
        assertSmallQueueWorks();

        broker.replay().cancel(MANAGEMENT, QUEUE, STALLED);
        assertSmallQueueWorks();
    }

    @Test
    void aReplayInsideTheReserveAddsFewCopiesAndCompletes() {
        ReplayLogs.enable(broker);
        IntStream.range(0, 60)
                .forEach(i -> broker.publish(message("audit", MESSAGE_BYTES)
                                .correlationId("n" + i)
                                .build())
                        .orThrow());
        broker.createQueue("audit", "audit");
        spendWeekend();

        replay("audit");

        assertThat(bytes("audit")).isEqualTo(20_000);
        assertSmallQueueWorks();
        fill("audit");
        ConsumerSession session = broker.consume("audit");
        for (int i = 0; i < 60; i++) {
            Delivery delivery = TestVpn.next(session);
            assertThat(delivery.message().correlationId()).isEqualTo("n" + i);
            broker.acknowledge(delivery);
        }
    }
}
