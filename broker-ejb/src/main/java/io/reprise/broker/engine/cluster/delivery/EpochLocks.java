package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.deliver.lock.LockTable;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.feature.LocalVpn;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.redelivery.RedeliveryService;
import io.reprise.broker.engine.replay.ReplayService;
import io.reprise.broker.engine.routing.RoutingService;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ClusterLock;
import io.reprise.broker.model.spi.LockSpi;
import io.reprise.broker.model.spi.QueueChange;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.vpn.Caller;
import java.util.Optional;

/** The cluster locks of one period (epoch) in which this node owns a VPN. Thread-safe. */
record EpochLocks(FeatureHost features, LocalVpn localVpn, VpnEpoch epoch) {
    static EpochLocks of(BrokerSpi local, String vpnName) {
        CallScope scope = FeatureHost.of(() -> local).scope(Caller.management(vpnName));
        return new EpochLocks(scope.host(), scope.vpn(), scope.epoch());
    }

    LockTable table() {
        return epoch.core().dispatch().locks();
    }

    Optional<LockSpi> tryLock(String name, String demand, ClusterLock.Holder holder) {
        return table().tryLock(name, demand, holder).map(held -> new Lock(this, held));
    }

    private RoutingSpi routing() {
        return features.within(localVpn, epoch, EpochLocks::startFeatures).routing();
    }

    /** All three, because a change of selector cancels the subscription's replay, and purges it. */
    private static void startFeatures(FeatureHost host) {
        new RoutingService().start(host);
        new ReplayService().start(host);
        new RedeliveryService().start(host);
    }

    private record Lock(EpochLocks epoch, ClusterLock held) implements LockSpi {
        @Override
        public WorkUnit fence(WorkUnit unit) {
            return held.fence(unit);
        }

        /** Fails once this node has lost or released the VPN, because the commit thread of that epoch then refuses the change. */
        @Override
        public void change(QueueChange change) {
            change.applyTo(epoch.routing());
        }

        @Override
        public void close() {
            held.close();
        }
    }
}
