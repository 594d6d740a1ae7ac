package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.VpnName;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The engine's buffers of all VPNs share one memory budget. */
class MemoryPressureTest {
    private static final long BUDGET_BYTES = 8 << 20;
    private static final String BODY = "x".repeat(200_000);

    private final InMemoryBroker engine =
            InMemoryBroker.start(InstantSource.system(), settings -> settings.withMemoryBytes(BUDGET_BYTES));
    private final MemoryBudget budget = MemoryBudget.of(engine.broker());

    @AfterEach
    void assertBudgetIsFreed() {
        engine.close();
        until(() -> budget.usedBytes() == 0);
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(1)).until(condition);
    }

    private static List<TopicFilter> filters(String filter) {
        return List.of(TopicFilter.ofDirectSubscriber(filter));
    }

    private static LiveSubscription subscribe(VpnSpi vpn, String filter) {
        return vpn.live().subscribe(LiveRequest.of(filters(filter), new LiveStart.Nothing(), filter), () -> {});
    }

    private static LiveEvent.Received next(LiveSubscription subscription) {
        return (LiveEvent.Received) Objects.requireNonNull(await().atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(subscription::poll, LiveEvent.Received.class::isInstance));
    }

    /** Publishes to the topics {@code t/0} to {@code t/<topics - 1>} in turn, beside a subscriber that must lose nothing. */
    private static void publish(VpnSpi vpn, int messages, int topics, DeliveryMode mode, boolean retained) {
        try (LiveSubscription healthy = subscribe(vpn, "t/>")) {
            for (int i = 0; i < messages; i++) {
                Message message = Message.to(TopicName.of("t/" + i % topics))
                        .text(BODY)
                        .deliveryMode(mode)
                        .retained(retained)
                        .build();
                if (mode == DeliveryMode.DIRECT) {
                    vpn.live().publish(message);
                } else {
                    vpn.commit(WorkUnit.publishing(message)).orThrow();
                }
                assertThat(next(healthy).discardedBefore()).isZero();
            }
        }
    }

    private VpnSpi newVpn(String name) {
        engine.broker().createVpn(VpnName.of(name), VpnSettings.DEFAULTS);
        return engine.broker().vpn(name);
    }

    @Test
    void slowSubscribersOfAllVpnsLoseDirectMessagesAndGetTheDiscardCount() {
        List<LiveSubscription> slow = new ArrayList<>();
        for (VpnSpi vpn : List.of(engine.vpn(), newVpn("other"))) {
            IntStream.range(0, 6).forEach(i -> slow.add(subscribe(vpn, "t/" + i)));
            publish(vpn, 36, 6, DeliveryMode.DIRECT, false);
        }
        until(() -> budget.usedBytes() <= BUDGET_BYTES);

        assertThat(budget.shedMessages()).isGreaterThanOrEqualTo(30);
        assertThat(budget.shedClients(MemoryUse.LIVE)).isZero();
        publish(engine.vpn(), 1, 1, DeliveryMode.DIRECT, false);
        assertThat(next(slow.get(0)).discardedBefore()).isEqualTo(6);
        slow.forEach(LiveSubscription::close);
    }

    @Test
    void aSlowSubscriberOfGuaranteedMessagesEndsInsteadOfSkippingOne() {
        List<LiveSubscription> slow = IntStream.range(0, 6)
                .mapToObj(i -> subscribe(engine.vpn(), "t/" + i))
                .toList();

        publish(engine.vpn(), 60, 6, DeliveryMode.PERSISTENT, false);
        until(() -> budget.usedBytes(MemoryUse.LIVE) <= BUDGET_BYTES);

        assertThat(budget.shedMessages()).isZero();
        assertThat(slow.stream().filter(LiveSubscription::isEnded))
                .isNotEmpty()
                .allSatisfy(ended -> assertThat(ended.endReason()).contains(MemoryBudget.SETTING));
        slow.forEach(LiveSubscription::close);
    }

    @Test
    void aSlowBestEffortSubscriberLosesMessagesAndStaysOpen() {
        LiveTap slow = engine.vpn().live().openTap("slow", () -> {});
        slow.change(filters("t/>"), List.of(), List.of());

        publish(engine.vpn(), 50, 1, DeliveryMode.DIRECT, false);

        until(() -> budget.shedMessages() > 0);
        assertThat(slow.poll()).isNotNull();
    }

    @Test
    void manySubscribersOfOneTopicShareItsMessages() {
        List<LiveSubscription> waiting = IntStream.range(0, 200)
                .mapToObj(i -> subscribe(engine.vpn(), "t/0"))
                .toList();

        publish(engine.vpn(), 10, 1, DeliveryMode.DIRECT, false);

        assertThat(budget.usedBytes(MemoryUse.LIVE)).isBetween(10L * BODY.length(), 11L * BODY.length());
        assertThat(budget.shedMessages()).isZero();
        waiting.forEach(LiveSubscription::close);
    }

    @Test
    void theCachesAndSnapshotsOfManyVpnsShrinkToTheBudget() {
        for (int i = 0; i < 3; i++) {
            publish(newVpn("vpn" + i), 20, 20, DeliveryMode.PERSISTENT, true);
        }

        until(() -> budget.usedBytes() <= BUDGET_BYTES);
        assertThat(budget.usedBytes(MemoryUse.CACHE)).isPositive();
        assertThat(engine.broker().vpn("vpn0").live().snapshot(TopicName.of("t/0")))
                .isPresent();
    }

    @Test
    void messagesThatNothingNeedsLeaveTheCache() {
        engine.administration()
                .changeVpn(engine.administration().vpn().settings().with(VpnAttributes.MAX_CACHE_BYTES, 0L), -1);
        engine.administration().createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), TestVpn.filters("q"));
        for (int i = 0; i < 10; i++) {
            engine.vpn().commit(WorkUnit.publishing(TestVpn.message("q", BODY))).orThrow();
        }
        assertThat(budget.usedBytes(MemoryUse.CACHE)).isGreaterThan(10L * BODY.length());

        engine.administration().purge(EndpointKind.QUEUE, "q");

        await().atMost(TestVpn.SOON)
                .untilAsserted(
                        () -> assertThat(budget.usedBytes(MemoryUse.CACHE)).isLessThan(2L * BODY.length()));
    }

    @Test
    void publishersWaitWhenQueuedPublishesUseHalfOfTheBudget() throws InterruptedException {
        engine.store("default").beginOutage();
        Thread publisher = new Thread(() -> IntStream.range(0, 100)
                .forEach(i -> engine.vpn()
                        .submit(WorkUnit.publishing(Message.to(TopicName.of("t/0"))
                                .text(BODY)
                                .retained(true)
                                .build()))));
        publisher.start();

        until(() -> budget.isQueueShareUsed() && publisher.getState() == Thread.State.TIMED_WAITING);
        assertThat(budget.usedBytes(MemoryUse.QUEUED)).isLessThan(BUDGET_BYTES / 2 + 2L * BODY.length());

        engine.store("default").endOutage();
        publisher.join();
    }
}
