package io.reprise.broker.engine.room;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.VpnName;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BacklogMemoryTest extends RoomFixture {
    private static final long LIMIT_BYTES = 100_000;

    BacklogMemoryTest() {
        super(TestVpn.start(settings -> settings.withBacklogMemoryBytes(LIMIT_BYTES)));
    }

    private static MessageBuilder grouped(int number) {
        return message(STALLED, 100).property("JMSXGroupID", "customer " + number);
    }

    @Test
    void theLargeHolderIsRefusedAndNamedAlsoAfterARestartAndCanBeConsumed() {
        Rejected refusal = fill(BacklogMemoryTest::grouped);
        long accepted = broker.spooled(STALLED);

        assertThat(refusal.code()).isEqualTo(ErrorCode.VPN_QUOTA_EXCEEDED);
        assertThat(refusal.text()).contains("queue 'invoices' refused", "reprise.engine.backlogMemory=100000 B");
        assertThat(usage().memory().usedBytes()).isBetween(LIMIT_BYTES, LIMIT_BYTES + 1_000);
        assertSmallQueueWorks();

        broker = broker.restarted();
        assertThat(alarm(AlarmCode.HEAP_FILLING)).contains("queue 'invoices' takes the most", "are refused", "-Xmx");
        assertThat(broker.publish(grouped(0).build())).isInstanceOf(Rejected.class);
        assertThat(broker.drain(broker.consume(STALLED))).hasSize((int) accepted);
        assertThat(alarm(AlarmCode.HEAP_FILLING)).isEmpty();
        broker.publish(grouped(0).build()).orThrow();
    }

    @Test
    void theLargeHolderCanStillRejectAMessage() {
        fill(BacklogMemoryTest::grouped);

        broker.vpn.reject(TestVpn.next(broker.consume(STALLED))).await().orThrow();

        assertThat(broker.spooled(DMQ)).isOne();
    }

    @Test
    void theLargeHolderTakesNoCopy() {
        broker.publish(SMALL, "original").orThrow();
        var original =
                broker.administration.messages(QUEUE, SMALL).after(0, 1).get(0).replicationGroupMsgId();
        fill(BacklogMemoryTest::grouped);

        assertThatThrownBy(() -> broker.administration.messages(QUEUE, STALLED).copyFrom(SMALL, original))
                .hasMessageContaining("reprise.engine.backlogMemory");
    }

    @Test
    void theAlarmComesBeforeTheFirstRefusal() {
        while (alarm(AlarmCode.HEAP_FILLING).isEmpty()) {
            broker.vpn
                    .commit(new WorkUnit()
                            .withPublishes(Collections.nCopies(50, grouped(1).build())))
                    .orThrow();
        }

        assertThat(usage().memory().usedBytes()).isBetween(80_000L, 85_000L);
    }

    @Test
    void expiryStopsAtTheLimitAndTheDeadLettersCountForTheirQueue() {
        Message expiring = message(STALLED, 100).ttlMillis(TTL.toMillis()).build();
        broker.vpn
                .commit(new WorkUnit().withPublishes(Collections.nCopies(6_000, expiring)))
                .orThrow();

        expire();

        assertThat(broker.spooled(DMQ)).isBetween(1L, 3_000L);
        assertThat(broker.spooled(DMQ) + broker.spooled(STALLED)).isEqualTo(6_000);
        assertThat(alarm(AlarmCode.HEAP_FILLING)).contains("queue 'invoices' takes the most");
        assertSmallQueueWorks();

        purge(DMQ);
        expire();
        assertThat(broker.spooled(DMQ)).isPositive();
    }

    @Test
    void newSubjectsAreRefusedButKnownOnesAreUpdatedAndDeleted() {
        Rejected refusal = fill(i -> message("prices/" + i, 100).retained(true));

        assertThat(List.of(refusal.text(), alarm(AlarmCode.HEAP_FILLING)))
                .allMatch(text -> text.contains("table of subjects"));
        assertThat(broker.publish(message("prices/1", 100)
                        .deliveryTimeMillis(broker.clock.millis() + 1_000)
                        .build()))
                .isInstanceOf(Rejected.class);
        broker.publish(message("prices/1", 200).retained(true).build()).orThrow();
        assertSmallQueueWorks();

        IntStream.range(0, 10).forEach(i -> broker.vpn.live().deleteSnapshot(TopicName.of("prices/" + i)));
        broker.publish(message("prices/new", 100).retained(true).build()).orThrow();
    }

    @Test
    void aKnownLastValueIsReplacedAtTheLimit() {
        change(STALLED, Map.of("lastValueKey", "sku"));
        fill(i -> message(STALLED, 100).property("sku", i));

        assertThat(broker.publish(message(STALLED, 200).property("sku", 7).build()))
                .isInstanceOf(CommitOutcome.Stored.class);
    }

    @Test
    void anEndpointThatIsSkippedWhenFullMissesNoPersistentMessage() {
        fill(BacklogMemoryTest::grouped);
        change(STALLED, Map.of("rejectMsgToSenderOnDiscardBehavior", "never"));

        assertThat(broker.publish(grouped(0).build())).isInstanceOf(Rejected.class);
        assertThat(alarm(AlarmCode.MESSAGES_DISCARDED)).isEmpty();

        broker.publish(grouped(0).deliveryMode(DeliveryMode.NON_PERSISTENT).build())
                .orThrow();
        assertThat(alarm(AlarmCode.MESSAGES_DISCARDED)).contains("reprise.engine.backlogMemory");
    }

    @Test
    void manyEqualQueuesAreRefusedToo() {
        IntStream.range(0, 200).forEach(i -> broker.createQueue("device" + i, "devices"));

        fill(i -> message("devices", 100));

        assertThat(usage().memory().usedBytes()).isLessThan(LIMIT_BYTES * 11 / 10);
        assertSmallQueueWorks();
    }

    @Test
    void vpnsShareTheLimitAndReleaseTheirPart() {
        try (InMemoryBroker server = InMemoryBroker.start(
                InstantSource.system(), settings -> settings.withBacklogMemoryBytes(LIMIT_BYTES))) {
            server.broker().createVpn(new VpnName("hr"), VpnSettings.DEFAULTS);
            List<String> vpns = List.of("hr", Broker.DEFAULT_VPN);
            vpns.forEach(vpn -> server.broker()
                    .administration(vpn)
                    .createEndpoint(QUEUE, STALLED, EndpointSettings.standard(QUEUE), TestVpn.filters(STALLED)));
            Function<String, CommitOutcome> send = vpn -> server.broker()
                    .vpn(vpn)
                    .commit(new WorkUnit()
                            .withPublishes(Collections.nCopies(2_000, grouped(1).build())));
            vpns.forEach(vpn -> send.apply(vpn).orThrow());
            server.reopen("hr");

            assertThat(vpns).map(send).hasOnlyElementsOfType(Rejected.class);

            server.broker().administration("hr").deleteEndpoint(QUEUE, STALLED, -1);
            send.apply(Broker.DEFAULT_VPN).orThrow();
        }
    }

    @ParameterizedTest
    @CsvSource({"256,48", "512,144", "1024,336", "4096,1488"})
    void theDefaultLimitFollowsTheHeap(long heapMib, long limitMib) {
        assertThat(BacklogMemory.limitFor(heapMib << 20)).isEqualTo(limitMib << 20);
        assertThat(BacklogMemory.heapFor(limitMib << 20)).isEqualTo(heapMib << 20);
    }

    @Test
    void subjectsWithoutASnapshotAreForgottenAtTheLimitAndTheirSubscribersResynchronise() {
        long first = broker.publish("orders/old", "seen").orThrow().firstMsgId();
        broker.publish("orders/old", "missed").orThrow();
        broker.publish(message("prices/1", 100).retained(true).build()).orThrow();
        broker.vpn.commit(ordersWithIds(150)).orThrow();
        broker.backgroundTasks.runAll();
        assertThat(recovery("orders/old", first)).isEqualTo(new LiveEvent.Recovered(true));

        broker.vpn.commit(ordersWithIds(2_000)).orThrow();
        long recent = broker.publish("orders/new", "seen").orThrow().firstMsgId();
        broker.publish("orders/new", "missed").orThrow();
        assertThat(alarm(AlarmCode.HEAP_FILLING)).isEmpty();
        broker.backgroundTasks.runAll();

        assertThat(usage().memory().usedBytes()).isBetween(LIMIT_BYTES * 9 / 10, LIMIT_BYTES);
        assertThat(recovery("orders/old", first)).isEqualTo(new LiveEvent.Recovered(false));
        assertThat(recovery("orders/new", recent)).isEqualTo(new LiveEvent.Recovered(true));
        assertThat(broker.vpn.live().snapshot(TopicName.of("prices/1"))).isPresent();
        assertThat(broker.vpn.live().statistics().subjects()).isLessThan(200);
    }

    private LiveEvent recovery(String subject, long afterMsgId) {
        LiveRequest request = LiveRequest.of(TestVpn.filters(subject), new LiveStart.AfterMessage(afterMsgId), "test");
        try (LiveSubscription subscription = broker.vpn.live().subscribe(request, () -> {})) {
            return Awaitility.await()
                    .pollInterval(Duration.ofMillis(1))
                    .until(subscription::poll, LiveEvent.Recovered.class::isInstance);
        }
    }
}
