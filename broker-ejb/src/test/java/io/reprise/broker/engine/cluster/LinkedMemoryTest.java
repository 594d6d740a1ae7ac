package io.reprise.broker.engine.cluster;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.QuietHandler;
import io.reprise.broker.engine.fixture.RecordingHandler;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerHandler;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The buffers that a node keeps for a VPN on another node are charged to its own memory budget. */
class LinkedMemoryTest {
    private static final long BUDGET_BYTES = 2 << 20;
    private static final String BODY = "x".repeat(200_000);

    private final InMemoryCluster cluster =
            InMemoryCluster.start(2, settings -> settings.withMemoryBytes(BUDGET_BYTES));
    private final TestClient linked = cluster.node(1);
    private final MemoryBudget budget = MemoryBudget.of(cluster.node(1).engine());

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void messagesFetchedForStalledConsumersStayWithinTheBudgetAndArriveLater() {
        Queue<Runnable> stalled = new ConcurrentLinkedQueue<>();
        List<RecordingHandler> consumers = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            cluster.node(0)
                    .administration()
                    .createEndpoint(EndpointKind.QUEUE, "q" + i, TestVpn.queue(), TestVpn.filters("t"));
            RecordingHandler handler = new RecordingHandler();
            consumers.add(handler);
            linked.vpn()
                    .openRemoteConnection(stalled::add)
                    .attach(linked.bind(new BindRequest(EndpointKind.QUEUE, "q" + i, "test")), handler)
                    .addCredit(10);
        }

        cluster.node(0)
                .vpn()
                .commit(WorkUnit.publishing(TestVpn.message("t", BODY)))
                .orThrow();

        soon().until(() -> stalled.size() >= consumers.size());
        soon().untilAsserted(() ->
                assertThat(budget.usedBytes(MemoryUse.CACHE)).isBetween((long) BODY.length(), BUDGET_BYTES));
        runUntil(stalled, () -> consumers.stream().noneMatch(consumer -> consumer.deliveries.isEmpty()));
        assertThat(consumers).allMatch(consumer -> consumer.received().equals(List.of(BODY + ":1")));
        assertThat(budget.usedBytes(MemoryUse.CACHE)).isZero();
    }

    @Test
    void aConsumerWhoseInboxIsDroppedJustBeforeItWaitsAsksAgain() {
        cluster.node(0).administration().createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), TestVpn.filters("t"));
        Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
        List<Delivery> received = new ArrayList<>();
        ConsumerHandler handler = new QuietHandler() {
            private boolean dropped;

            /** Runs after the receiver has found no message, and before it waits for one. */
            @Override
            public void onIdle() {
                if (!dropped) {
                    dropped = true;
                    fetchAndDropAMessage();
                }
            }

            @Override
            public void onDelivery(Delivery delivery) {
                received.add(delivery);
            }
        };

        linked.vpn()
                .openRemoteConnection(tasks::add)
                .attach(linked.bind(new BindRequest(EndpointKind.QUEUE, "q", "test")), handler)
                .addCredit(10);

        runUntil(tasks, () -> !received.isEmpty());
        assertThat(received).extracting(Delivery::deliveryCount).containsExactly(1);
    }

    private void fetchAndDropAMessage() {
        cluster.node(0)
                .vpn()
                .commit(WorkUnit.publishing(TestVpn.message("t", BODY)))
                .orThrow();
        soon().until(() -> budget.usedBytes(MemoryUse.CACHE) >= BODY.length());
        try (MemoryAccount otherCache = budget.open(MemoryUse.CACHE, reason -> {})) {
            otherCache.add(BUDGET_BYTES);
            otherCache.shrinkCaches();
        }
        assertThat(budget.usedBytes(MemoryUse.CACHE)).isZero();
    }

    private static void runUntil(Queue<Runnable> tasks, BooleanSupplier done) {
        soon().until(() -> {
            for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                task.run();
            }
            return done.getAsBoolean();
        });
    }

    @Test
    void aSendCountsAgainstTheMemoryBudgetUntilItIsAnswered() {
        cluster.node(0).port().hold();

        PendingOutcome send = linked.vpn().submit(WorkUnit.publishing(TestVpn.message("t", BODY)));

        assertThat(budget.usedBytes(MemoryUse.QUEUED)).isGreaterThanOrEqualTo(BODY.length());
        cluster.node(0).heal();
        send.await();
        soon().until(() -> budget.usedBytes(MemoryUse.QUEUED) == 0);
    }
}
