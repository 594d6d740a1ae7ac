package io.reprise.broker.ra.xa;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.fake.FixedAccess;
import io.reprise.broker.ra.fake.TestTransactions;
import jakarta.transaction.TransactionManager;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Tests the outcome that WildFly's transaction manager reports when a fault interrupts a one-phase commit. */
class OnePhaseOutcomeTest implements TransactionHost {
    private static final String COMMITTED = "committed";
    private static final String ROLLED_BACK = "RollbackException";
    private static final String HEURISTIC = "HeuristicMixedException";

    private final List<String> reported = new CopyOnWriteArrayList<>();
    private volatile boolean searching;
    private volatile boolean stopping;

    @Test
    void commitsWhenTheDatabaseReturnsAfterThePublishTimeout() {
        try (InMemoryBroker broker = brokerWithShortPublishTimeout()) {
            InMemoryVpnStore store = broker.store(Broker.DEFAULT_VPN);
            CompletableFuture<String> commit = commitInOutage(broker, 0);

            store.endOutage();

            assertThat(commit.join()).isEqualTo(COMMITTED);
            assertThat(depth(broker.broker())).isOne();
            assertThat(reported).isEmpty();
        }
    }

    @Test
    void rollsBackWhenAnotherBrokerTookOverBeforeTheCommitWasStored() {
        try (InMemoryBroker broker = brokerWithShortPublishTimeout()) {
            InMemoryVpnStore store = broker.store(Broker.DEFAULT_VPN);
            CompletableFuture<String> commit = commitInOutage(broker, 0);

            store.takeOver();
            store.endOutage();

            assertThat(commit.join()).isEqualTo(ROLLED_BACK);
            assertThat(depth(broker.broker())).isZero();
        }
    }

    @Test
    void reportsAHeuristicOutcomeWhenTheOutageOutlastsTheTransactionTimeout() {
        try (InMemoryBroker broker = brokerWithShortPublishTimeout()) {
            assertThat(commitInOutage(broker, 1).join()).isEqualTo(HEURISTIC);

            assertThat(reported).containsExactly(Broker.DEFAULT_VPN);
            broker.store(Broker.DEFAULT_VPN).endOutage();
        }
    }

    @Test
    void stopsWaitingWhenTheServerStops() {
        try (InMemoryBroker broker = brokerWithShortPublishTimeout()) {
            stopping = true;

            assertThat(commitInOutage(broker, 3_600).join()).isEqualTo(HEURISTIC);

            assertThat(reported).containsExactly(Broker.DEFAULT_VPN);
            broker.store(Broker.DEFAULT_VPN).endOutage();
        }
    }

    @Test
    void commitsWhenTheNodeOwningTheVpnDiedBeforeItsAnswerArrived() {
        try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
            BrokerSpi caller = createQueue(cluster.node(1).broker());
            VpnAccess access = access(caller);
            cluster.node(1).port().hold();
            CompletableFuture<String> commit = commit(access, 0, "x");
            soon().until(() -> depth(cluster.node(0).broker()) == 1);

            cluster.node(0).kill();

            assertThat(commit.join()).isEqualTo(COMMITTED);
            assertThat(depth(caller)).isOne();
        }
    }

    @Test
    void rollsBackWhenTheClusterConnectionBrokeWithTheRequestInTransit() {
        try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
            BrokerSpi caller = createQueue(cluster.node(1).broker());
            VpnAccess access = access(caller);
            cluster.node(0).port().hold();
            CompletableFuture<String> commit = commit(access, 0, "x".repeat(20_000));
            soon().until(() -> cluster.node(0).port().largestFrameBytes() > 20_000);

            cluster.node(1).cut();
            soon().until(() -> searching || commit.isDone());
            cluster.node(0).port().release();
            cluster.node(1).heal();

            assertThat(commit.join()).isEqualTo(ROLLED_BACK);
            assertThat(depth(caller)).isZero();
        }
    }

    private static InMemoryBroker brokerWithShortPublishTimeout() {
        InMemoryBroker broker = InMemoryBroker.start(
                InstantSource.system(), settings -> settings.withPublishTimeout(Duration.ofMillis(500)));
        createQueue(broker.broker());
        return broker;
    }

    private static BrokerSpi createQueue(BrokerSpi broker) {
        broker.administration(Broker.DEFAULT_VPN)
                .createEndpoint(
                        EndpointKind.QUEUE,
                        "q",
                        EndpointSettings.clientCreated(EndpointKind.QUEUE),
                        List.of(TopicFilter.of("a/b")));
        return broker;
    }

    private static int depth(BrokerSpi broker) {
        var browse = TestClient.of(broker).browse(EndpointKind.QUEUE, "q", "");
        int depth = 0;
        while (browse.next() != null) {
            depth++;
        }
        return depth;
    }

    /** Returns when the commit has timed out. */
    private CompletableFuture<String> commitInOutage(InMemoryBroker broker, int timeoutSeconds) {
        VpnAccess access = access(broker.broker());
        broker.store(Broker.DEFAULT_VPN).beginOutage();
        CompletableFuture<String> commit = commit(access, timeoutSeconds, "x");
        soon().until(() -> searching || commit.isDone());
        return commit;
    }

    private VpnAccess access(BrokerSpi broker) {
        var commits = new OnePhaseCommits(() -> false, new OnePhaseCommits.Limits(Duration.ZERO, Duration.ZERO));
        commits.setHostIfAbsent(this);
        return new FixedAccess(broker.vpn(Broker.DEFAULT_VPN), new BranchRegistry(commits));
    }

    private static CompletableFuture<String> commit(VpnAccess access, int timeoutSeconds, String text) {
        TransactionManager manager = TestTransactions.manager();
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        RecordingParticipant worker = new RecordingParticipant();
                        VpnXaResource resource = VpnXaResource.of(access, worker);
                        manager.begin();
                        manager.getTransaction().enlistResource(resource);
                        resource.setTransactionTimeout(timeoutSeconds);
                        worker.publish(text);
                        manager.commit();
                        return COMMITTED;
                    } catch (Exception e) {
                        return e.getClass().getSimpleName();
                    }
                },
                task -> new Thread(task, "application").start());
    }

    @Override
    public boolean isStopping() {
        searching = true;
        return stopping;
    }

    @Override
    public void outcomeUnknown(String vpnName, BranchId branch, String cause) {
        reported.add(vpnName);
    }
}
