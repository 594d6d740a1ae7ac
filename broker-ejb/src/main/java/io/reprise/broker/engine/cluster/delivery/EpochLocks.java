package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.access.ClientAccessCache;
import io.reprise.broker.engine.client.ClientRegistry;
import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.deliver.LockTable;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.feature.LocalVpn;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.redelivery.RedeliveryService;
import io.reprise.broker.engine.replay.ReplayService;
import io.reprise.broker.engine.routing.RoutingService;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.LockSpi;
import io.reprise.broker.model.spi.QueueChange;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.ClusterLock;
import java.util.Optional;

/** The cluster locks of one period (epoch) in which this node owns a VPN. As a {@link LocalVpn} it stays in that epoch. Thread-safe. */
record EpochLocks(LocalVpn localVpn, VpnEpoch epoch) implements LocalVpn {
    static EpochLocks of(BrokerSpi local, String vpnName) {
        CallScope scope = FeatureHost.of(() -> local).scope(Caller.management(vpnName));
        return new EpochLocks(scope.vpn(), scope.epoch());
    }

    LockTable table() {
        return epoch.core().dispatch().locks();
    }

    Optional<LockSpi> tryLock(String name, String demand, ClusterLock.Holder holder) {
        return table().tryLock(name, demand, holder).map(held -> new Lock(this, held));
    }

    private record Lock(EpochLocks epoch, ClusterLock held) implements LockSpi {
        @Override
        public WorkUnit fence(WorkUnit unit) {
            return held.fence(unit);
        }

        /** Fails once this node has lost or released the VPN, because the commit thread of that epoch then refuses the change. */
        @Override
        public void change(QueueChange change) {
            FeatureHost host = new FeatureHost(vpnName -> epoch);
            new RoutingService().start(host);
            // A change of selector cancels the subscription's replay, and purges it.
            new ReplayService().start(host);
            new RedeliveryService().start(host);
            change.applyTo(host.routing());
        }

        @Override
        public void close() {
            held.close();
        }
    }

    @Override
    public VpnEpoch epochOrNull() {
        return epoch;
    }

    @Override
    public String vpn() {
        return localVpn.vpn();
    }

    @Override
    public ClientRegistry clients() {
        return localVpn.clients();
    }

    @Override
    public ClientAccessCache accesses() {
        return localVpn.accesses();
    }

    @Override
    public CommitCounters counters() {
        return localVpn.counters();
    }
}
