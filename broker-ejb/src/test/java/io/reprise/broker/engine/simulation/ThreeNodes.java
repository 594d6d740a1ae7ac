package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.cluster.ClusterSteps;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.EngineInternals;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** An {@link InMemoryCluster} of three nodes. */
final class ThreeNodes implements Deployment {
    static final int SIZE = 3;

    /** A handover waits half of this for deliveries, by the real clock. That must outlast {@link InMemoryCluster#soon}, or a stall would go unseen. */
    private static final Duration DRAIN_LIMIT = Duration.ofMinutes(2);

    private final InMemoryCluster cluster;
    private InMemoryCluster.Node owner;

    ThreeNodes(SimulatedThreads threads, UnaryOperator<TestSettings> settings) {
        cluster = InMemoryCluster.start(
                SIZE, defaults -> settings.apply(defaults).withPublishTimeout(DRAIN_LIMIT), threads);
        owner = cluster.owner(Broker.DEFAULT_VPN);
    }

    @Override
    public BrokerSpi broker(int node) {
        return cluster.node(node).broker();
    }

    @Override
    public VpnCore core() {
        return Objects.requireNonNull(EngineInternals.core(owner.engine(), Broker.DEFAULT_VPN));
    }

    @Override
    public BrokerSpi owner() {
        return owner.engine();
    }

    @Override
    public boolean isOwner(int node) {
        return cluster.node(node) == owner;
    }

    @Override
    public InMemoryVpnStore store() {
        return cluster.catalog().store(Broker.DEFAULT_VPN);
    }

    @Override
    public boolean disrupts(Fault fault, int faultyNode, int consumerNode) {
        if (fault == Fault.HANDOVER) {
            return !isOwner(faultyNode);
        }
        // When the views merge after a freeze or a cut, all links end.
        boolean merges = fault == Fault.FREEZE || fault == Fault.CUT;
        boolean newOwner = isOwner(faultyNode) && fault != Fault.CUT;
        return newOwner || (!isOwner(consumerNode) && (merges || consumerNode == faultyNode));
    }

    @Override
    public void inject(Fault fault, int number) {
        InMemoryCluster.Node node = cluster.node(number);
        switch (fault) {
            case CRASH -> {
                node.kill();
                node.restart();
            }
            case RESTART -> {
                node.stop();
                cluster.owner(Broker.DEFAULT_VPN);
                node.restart();
            }
            case HANDOVER -> handOver(node);
            case FREEZE -> {
                node.freeze();
                cluster.owner(Broker.DEFAULT_VPN);
                // Otherwise the other nodes could link to it again, until it notices that it is fenced.
                InMemoryCluster.soon().until(() -> !serves(node));
                node.heal();
            }
            case CUT -> {
                node.cut();
                node.heal();
            }
        }
        cluster.awaitReady();
        owner = cluster.owner(Broker.DEFAULT_VPN);
        IntStream.range(0, SIZE)
                .forEach(each -> InMemoryCluster.soon()
                        .ignoreException(BrokerException.class)
                        .untilAsserted(() -> cluster.node(each).vpn().preparedBranches()));
    }

    private void handOver(InMemoryCluster.Node successor) {
        CompletableFuture<?> move = ClusterSteps.inBackground(() -> {
            cluster.handOver(Broker.DEFAULT_VPN, successor);
            return successor;
        });
        InMemoryCluster.soon().alias("the handover completes").until(move::isDone);
        move.join();
    }

    private static boolean serves(InMemoryCluster.Node node) {
        return node.engine().health().stream().anyMatch(check -> check.name().startsWith("committer.") && check.up());
    }

    @Override
    public void awaitNetwork() {
        IntStream.range(0, SIZE).forEach(node -> cluster.node(node).port().awaitDelivered());
    }

    @Override
    public void close() {
        cluster.close();
    }
}
