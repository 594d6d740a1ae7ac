package io.reprise.broker.ra.inbound;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.BrokerThreads;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.PooledAdapterExecutor;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.fake.TwoNodes;
import io.reprise.broker.ra.jms.RepriseQueue;
import jakarta.jms.JMSException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A transacted bean in a cluster, by default on the node that does not own the VPN. */
@Tag("no-linked-rerun")
class BeanClusterTest {
    @RegisterExtension
    final TwoNodes nodes = new TwoNodes();

    private final List<Integer> received = new CopyOnWriteArrayList<>();

    private final RepriseActivationSpec spec = new RepriseActivationSpec();

    private volatile Consumer<Integer> listener = received::add;

    private void activate(int sessions, int batchSize) throws Exception {
        activate(1, sessions, batchSize);
    }

    private void activate(int node, int sessions, int batchSize) throws Exception {
        PooledAdapterExecutor works = new PooledAdapterExecutor(new BrokerThreads("adapter").newPool(sessions + 1));
        nodes.closedLater(works.pool()::shutdown);
        EngineAccess engine = new EngineAccess(works, () -> nodes.node(node)::broker);
        InboundDelivery inbound = new InboundDelivery(
                new AdapterEnvironment(engine, works, TestTransactions.server(), InstantSource.system()),
                RepriseQueue::new);
        nodes.closedLater(inbound::stopAll);
        spec.setDestinationLookup("orders");
        spec.setMaxSession(String.valueOf(sessions));
        spec.setMaxMessagesPerTransaction(String.valueOf(batchSize));
        spec.setSetupInterval("3600000");
        engine.open();
        inbound.activate(
                new TestContainer(TestTransactions.manager(), message -> {
                    try {
                        listener.accept(Integer.valueOf(message.getBody(String.class)));
                    } catch (JMSException e) {
                        throw new IllegalStateException(e);
                    }
                }),
                spec);
    }

    private void put(int from, int to) {
        IntStream.range(from, to).forEach(number -> nodes.put(1, String.valueOf(number)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7})
    void oneSessionGetsItsBacklogAndLaterMessagesInOrder(int batchSize) throws Exception {
        put(0, 60);

        activate(1, batchSize);
        put(60, 120);

        nodes.awaitEmptyQueue();
        assertThat(received).hasSize(120).isSorted();
    }

    @Test
    void rebindsAfterAFailoverWithoutWaitingForTheSetupInterval() throws Exception {
        activate(4, 1);
        put(0, 50);
        nodes.awaitEmptyQueue();

        nodes.node(0).kill();
        put(50, 60);

        nodes.awaitEmptyQueue();
        assertThat(received).hasSize(60).doesNotHaveDuplicates();
    }

    @Test
    void aSlowDeliveryDoesNotDelayTheOtherSessionsAfterAFailover() throws Exception {
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<Void> finish = new CompletableFuture<>();
        listener = number -> {
            if (entered.complete(null)) {
                finish.join();
            } else {
                received.add(number);
            }
        };
        activate(2, 1);
        try {
            put(0, 1);
            soon().until(entered::isDone);

            nodes.node(0).kill();
            put(1, 10);

            nodes.awaitEmptyQueue();
            assertThat(received).hasSize(10).doesNotHaveDuplicates();
        } finally {
            finish.complete(null);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "0, 7", "1, 1", "1, 7"})
    void aRecoveryKeepsTheOrderOfABeanThatBatchesAndPauses(int node, int batchSize) throws Exception {
        Caller caller = Caller.management(Broker.DEFAULT_VPN);
        Replay replay = nodes.node(0).broker().replay();
        nodes.node(0)
                .administration()
                .createReplayLog(
                        "log",
                        ReplayLogSettings.DEFAULTS.with(
                                Map.of("ingressEnabled", true, "egressEnabled", true, "maxSpoolUsage", 10)));
        replay.restorePoints(caller).create(RestorePointRequest.named("p"));
        LockedRow row = new LockedRow();
        listener = row::append;
        spec.setMaxSequentialDeliveryFailures("2");
        spec.setFailurePauseInterval("PT1S");
        put(0, 60);
        activate(node, 4, batchSize);
        soon().until(() -> row.committed.size() == 60);

        Recoveries recoveries = replay.recoveries(caller);
        long id = recoveries
                .begin(new RecoveryRequest("p", EndpointNames.ofQueues("orders"), RecoveryOptions.DROP_SENDS))
                .id();
        soon().until(() -> recoveries.get(id), status -> status.state() == RecoveryState.STOPPED);
        LockedRow restored = new LockedRow();
        AtomicInteger failures = new AtomicInteger(3);
        listener = number -> {
            restored.append(number);
            if (number == 30 && failures.getAndDecrement() > 0) {
                throw new IllegalStateException("An outage");
            }
        };
        recoveries.redo(id, RecoveryOptions.DROP_SENDS);

        soon().until(() -> recoveries.get(id), status -> status.state() == RecoveryState.COMPLETE);
        soon().untilAsserted(() -> assertThat(restored.committed).isEqualTo(row.committed));
    }

    @Tag("campaign")
    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    void manySessionsFinishDespiteBeanFailuresAndBrokenClusterConnections(int batchSize) throws Exception {
        Set<Integer> seen = ConcurrentHashMap.newKeySet();
        Set<Integer> processed = ConcurrentHashMap.newKeySet();
        listener = number -> {
            if (seen.add(number) && number % 97 == 0) {
                throw new IllegalStateException("The first attempt fails");
            }
            processed.add(number);
        };
        activate(15, batchSize);

        for (int round = 0; round < 8; round++) {
            int first = round * 1000;
            WorkUnit unit = new WorkUnit();
            IntStream.range(first, first + 1000)
                    .forEach(number -> unit.publish(Message.to(TopicName.queueTopic("orders"))
                            .text(String.valueOf(number))
                            .build()));
            nodes.node(0).vpn().commit(unit).orThrow();
            soon().until(() -> processed.size() > first + 100);
            nodes.node(1).cut();
            nodes.heal(1);
        }

        nodes.awaitEmptyQueue();
        assertThat(processed).hasSize(8000);
    }
}
