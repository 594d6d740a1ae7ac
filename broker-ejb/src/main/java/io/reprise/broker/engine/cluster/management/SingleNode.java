package io.reprise.broker.engine.cluster.management;

import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.Cluster;
import io.reprise.broker.model.management.NodeView;
import io.reprise.broker.model.management.PushStatistics;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.spi.ClusterSpi;
import io.reprise.broker.model.spi.management.PushCountersRegistry;
import io.reprise.broker.model.spi.management.RunningDelivery;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A server without a cluster configuration. {@code served} tests whether the engine serves a named VPN. */
public record SingleNode(String localNode, Predicate<String> served, PushCountersRegistry pushes)
        implements ClusterSpi {
    @Override
    public List<NodeView> nodes() {
        return List.of(new NodeView(localNode, NodeView.State.STANDALONE, "", "", ""));
    }

    @Override
    public Optional<String> owner(String vpnName) {
        return ownsLocally(vpnName) ? Optional.of(localNode) : Optional.empty();
    }

    @Override
    public boolean ownsLocally(String vpnName) {
        return served.test(vpnName);
    }

    @Override
    public Map<String, List<AlarmView>> remoteAlarms(String vpnName) {
        return Map.of();
    }

    @Override
    public Map<String, List<AlarmView>> remoteAlarms() {
        return Map.of();
    }

    @Override
    public List<RunningDelivery> remoteDeliveries(String vpnName, boolean withStacks) {
        return List.of();
    }

    @Override
    public PushStatistics pushStatistics(String vpnName, ObjectName name) {
        return pushes.statistics(vpnName, name);
    }

    @Override
    public Optional<Cluster.Calls> calls() {
        return Optional.empty();
    }

    @Override
    public Optional<Handovers> handovers() {
        return Optional.empty();
    }
}
