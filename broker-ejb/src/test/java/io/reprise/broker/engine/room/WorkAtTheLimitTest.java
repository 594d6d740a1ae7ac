package io.reprise.broker.engine.room;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.vpn.VpnName;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Work that needs no more room, or makes some, goes on at the heap's limit and in the VPN's reserve. */
class WorkAtTheLimitTest extends RoomFixture {
    private static final long LIMIT_BYTES = 100_000;
    private static final String NIGHT = "night";

    WorkAtTheLimitTest() {
        super(TestVpn.start(settings -> settings.withBacklogMemoryBytes(LIMIT_BYTES)));
        createStalled(NIGHT);
    }

    private static MessageBuilder expiring(int sizeBytes) {
        return message(STALLED, sizeBytes).ttlMillis(TTL.toMillis());
    }

    private void assertConsumerGetsNewMessages() {
        ConsumerSession session = broker.consume(STALLED);
        assertThat(broker.drain(session)).isEmpty();
        for (int round = 0; round < 20; round++) {
            broker.publish(STALLED, "one").orThrow();
            broker.publish(STALLED, "two").orThrow();
            broker.backgroundTasks.runAll();
            assertThat(broker.drain(session)).containsExactly("one", "two");
        }
    }

    @ParameterizedTest
    @CsvSource({"3100,customer,false", "4500,,false", "12000,,false", "12000,,true"})
    void anExpiredBacklogDoesNotStopAQueueWhoseConsumerRuns(int count, @Nullable String group, boolean restart) {
        long sent =
                send(count, 100, group == null ? expiring(100) : expiring(100).property("JMSXGroupID", group));
        expire();
        if (restart) {
            broker = broker.restarted();
            expire();
        }

        assertConsumerGetsNewMessages();

        assertThat(broker.spooled(STALLED) + broker.spooled(DMQ)).isEqualTo(sent);
    }

    @Test
    void expiryThatFreesHeapIsNotHeldUp() {
        broker.change(DMQ, EndpointAttributes.GROUP_ORDER_ENABLED, false);
        long sent = send(3_100, 100, expiring(100).property("JMSXGroupID", "customer"));

        expire();

        assertThat(broker.spooled(DMQ)).isEqualTo(sent);
    }

    @Test
    void anExpiredBacklogDoesNotStopItsQueueInTheReserve() {
        reserveATenthOf(1);
        send(200, 1, expiring(5_000));
        expire();

        assertConsumerGetsNewMessages();
    }

    @Test
    void expiryAloneLeavesRoomForAnotherBacklog() {
        send(4_500, 100, expiring(100));

        expire();

        assertThat(send(1_000, 100, message(NIGHT, 100))).isEqualTo(1_000);
    }

    @Test
    void expiredMessagesReachAConsumerOfDeadLettersWhileAnotherQueueFillsTheHeap() {
        send(1_000, 100, expiring(100));
        send(30_000, 500, message(NIGHT, 100));
        ConsumerSession deadLetters = broker.consume(DMQ);

        int received = 0;
        for (int round = 0; round < 100 && received < 1_000; round++) {
            expire();
            received += broker.drain(deadLetters).size();
        }

        assertThat(received).isEqualTo(1_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConsumerPassesItsBacklogOnInTheReserve(boolean xa) {
        reserveATenthOf(10);
        long sent = send(900, 1, message(STALLED, 10_000));
        send(3, 1, message(SMALL, 10_000));

        passOn(message(NIGHT, 9_990).build(), xa);

        assertThat(broker.spooled(NIGHT)).isEqualTo(sent).isEqualTo(900);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConsumerPassesItsBacklogOnAtTheLimitOfTheHeap(boolean xa) {
        long sent = send(2_400, 1, message(STALLED, 100).property("JMSXGroupID", "customer"));

        passOn(message(NIGHT, 100).property("JMSXGroupID", "customer").build(), xa);

        assertThat(broker.spooled(NIGHT)).isEqualTo(sent).isGreaterThan(2_000);
    }

    @ParameterizedTest
    @CsvSource({"10200,false", "10200,true", "10900,false"})
    void aConsumerThatAddsALittleToEachMessagePassesItsBacklogOnInTheReserve(int resultBytes, boolean xa) {
        reserveATenthOf(10);
        send(900, 1, message(STALLED, 10_000));

        passOn(message(NIGHT, resultBytes).build(), xa);

        assertThat(broker.spooled(NIGHT)).isEqualTo(900);
    }

    @ParameterizedTest
    @EnumSource(names = {"PERSISTENT", "NON_PERSISTENT"})
    void anOfflineSubscriptionMissesNothingInTheReserve(DeliveryMode mode) {
        reserveATenthOf(10);
        subscribeOffline();
        send(900, 1, message(STALLED, 10_000));

        long confirmed = send(80, 1, message(OFFLINE, 10_000).deliveryMode(mode));

        assertThat(storedOffline()).isEqualTo(confirmed).isEqualTo(21);
    }

    @Test
    void anOfflineSubscriptionMissesNoNonPersistentMessageAtTheLimitOfTheHeap() {
        subscribeOffline();
        send(4_000, 50, message(STALLED, 100).property("JMSXGroupID", "customer"));

        long confirmed = send(1_000, 50, message(OFFLINE, 100).deliveryMode(DeliveryMode.NON_PERSISTENT));

        assertThat(storedOffline()).isEqualTo(confirmed).isBetween(50L, 999L);
    }

    private void passOn(Message result, boolean xa) {
        BranchId branch = new BranchId(1, new byte[1], new byte[1]);
        ConsumerSession session = broker.consume(STALLED);
        for (long left = broker.spooled(STALLED); left > 0; left--) {
            WorkUnit unit = WorkUnit.acknowledging(TestVpn.next(session)).publish(result);
            if (xa) {
                broker.vpn.prepare(branch, unit).orThrow();
            }
            (xa ? broker.vpn.commitPrepared(branch) : broker.vpn.commit(unit)).orThrow();
        }
    }

    @Test
    void topicsWithIdsInTwoVpnsRefuseNoSnapshotAndNoDelayedMessage() {
        try (InMemoryBroker server = InMemoryBroker.start(
                InstantSource.system(), settings -> settings.withBacklogMemoryBytes(LIMIT_BYTES))) {
            server.broker().createVpn(new VpnName("hr"), VpnSettings.DEFAULTS);
            List<VpnSpi> vpns = List.of(server.broker().vpn("hr"), server.vpn());
            vpns.forEach(vpn -> vpn.commit(ordersWithIds(140)).orThrow());

            MessageBuilder delayed = message("reminders", 100).deliveryTimeMillis(Long.MAX_VALUE / 2);
            for (MessageBuilder next : List.of(message("prices/1", 100).retained(true), delayed)) {
                assertThat(vpns)
                        .map(vpn -> vpn.commit(WorkUnit.publishing(next.build())))
                        .hasOnlyElementsOfType(Stored.class);
            }
        }
    }
}
