package io.reprise.broker.engine.replay.point;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.Consumers;
import io.reprise.broker.engine.slot.SlotLeases;
import io.reprise.broker.engine.store.InMemorySlots;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RestorePoint;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.Receive;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeliveryPauseTest extends RestorePointFixture {
    private static final BranchId BRANCH = new BranchId(1, new byte[] {1}, new byte[] {1});
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void waitsForADeliveryWhileSendsAndOtherQueuesContinue() {
        Delivery open = receive("saved");
        String pause = pause();
        publish("q", "lost");
        publish("r", "other");
        assertThat(TestVpn.text(TestVpn.next(bind("r").openSession()))).isEqualTo("other");
        assertNothingIsDelivered();
        assertThatThrownBy(() -> createDuring(pause)).hasMessageContaining("not been reported as paused");

        assertDrainsOnlyAfter(pause, () -> acknowledge(open));
        assertThat(createDuring(pause).endpoints().queues()).containsExactly("q");
        points().resume(pause);
        consume(1);

        assertThat(replay("p")).containsExactly("lost");
    }

    @Test
    void waitsForABranchThatAFormerOwnerPrepared() {
        broker.vpn().prepare(BRANCH, WorkUnit.acknowledging(receive("m"))).orThrow();
        broker.reopen(VPN);

        assertDrainsOnlyAfter(pause(), () -> broker.vpn().commitPrepared(BRANCH).orThrow());
    }

    @Test
    void waitsUntilABeanHasAlsoCommittedItsDatabase() {
        publish("q", "m");
        ConsumerSession bean = openSession();
        bean.requestReadAhead();
        Delivery delivery = Objects.requireNonNull(bean.take(TestVpn.SOON));
        bean.present(delivery);
        broker.vpn().prepare(BRANCH, WorkUnit.acknowledging(delivery)).orThrow();
        broker.vpn().commitPrepared(BRANCH).orThrow();

        assertDrainsOnlyAfter(pause(), () -> {
            bean.takeNow(Receive.PUSH);
            bean.whenAvailable(() -> {});
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void waitsUntilASlotIsFolded(boolean takeover) {
        SlotLease lease = broker.broker().vpn(VPN).leaseSlot(WorkUnit.acknowledging(receive("m")));
        InMemorySlots table = broker.store(VPN).slotTable();
        table.write(lease);
        if (takeover) {
            broker.reopen(VPN);
        }
        String pause = pause();

        assertDrainsOnlyAfter(pause, () -> {
            table.commit(lease);
            clock.advance(SlotLeases.LEASE_LIMIT);
        });
        createDuring(pause);

        assertThat(replay("p")).isEmpty();
    }

    @Test
    void waitsForADeliveryThatAReplayHasSetAside() {
        create("old");
        Delivery open = receive("m");
        broker.flush(VPN);
        replay("old");

        assertDrainsOnlyAfter(pause(), () -> acknowledge(open));
    }

    @Test
    void endsAtItsLimitAndWakesTheConsumers() {
        String pause = pause();
        publish("q", "m");
        ConsumerSession session = openSession();
        AtomicBoolean woken = new AtomicBoolean();
        session.whenAvailable(() -> woken.set(true));
        broker.awaitWakeUps();
        assertThat(woken).isFalse();

        broker.advance(LIMIT);

        soon().untilTrue(woken);
        assertThatThrownBy(() -> createDuring(pause)).hasMessageContaining("ends at its limit");
    }

    @Test
    void endsWithItsOwnerAndGivesNoPointThen() {
        String pause = pause();
        publish("q", "m");

        broker.reopen(VPN);

        assertThat(consume(1)).containsExactly("m");
        assertThatThrownBy(() -> createDuring(pause)).hasMessageContaining("failover");
        assertThat(points().list()).isEmpty();
    }

    @Test
    void pausesOverlapUpToABound() {
        List<String> ids =
                Stream.generate(this::pause).limit(DeliveryPauses.MAX_PAUSES).toList();
        publish("q", "m");
        assertThatThrownBy(this::pause).hasMessageContaining("has 16 pauses");

        ids.stream().skip(1).forEach(points()::resume);
        assertNothingIsDelivered();
        points().resume(ids.get(0));

        assertThat(consume(1)).containsExactly("m");
    }

    @Test
    void theConditionNamesThePauseUntilItEnds() {
        publish("q", "m");
        String pause = pause();

        assertThat(health("q").condition()).isEqualTo(EndpointCondition.DISABLED);
        assertThat(health("q").reason()).isEqualTo("Delivery is paused for a restore point.");
        assertThat(health("r").condition()).isEqualTo(EndpointCondition.OK);

        points().resume(pause);
        assertThat(health("q").condition()).isEqualTo(EndpointCondition.NO_CONSUMER);
        assertThat(health("q").reason()).doesNotContain("paused");
    }

    @Test
    void aPauseIsNamedAfterAnotherCondition() {
        set("egressEnabled", false);
        pause();

        assertThat(health("q").reason()).isEqualTo("Delivery is disabled. Delivery is paused for a restore point.");
    }

    private EndpointHealth health(String queue) {
        return broker.administration().endpointHealth(EndpointKind.QUEUE, queue);
    }

    private String pause() {
        return points().pause(EndpointNames.ofQueues("q"), LIMIT).id();
    }

    private RestorePoint createDuring(String pause) {
        return points().create(RestorePointRequest.named("p").during(pause));
    }

    private Delivery receive(String text) {
        publish("q", text);
        return TestVpn.next(bind("q").openSession());
    }

    private void assertNothingIsDelivered() {
        try (ConsumerFlow flow = bind("q")) {
            assertThat(Consumers.receive(flow.openSession(), Duration.ZERO)).isNull();
        }
    }

    private void assertDrainsOnlyAfter(String pause, Runnable end) {
        broker.awaitWakeUps();
        assertThat(points().pauseStatus(pause).openMsgs()).isOne();
        end.run();
        soon().until(() -> points().pauseStatus(pause).drained());
    }
}
