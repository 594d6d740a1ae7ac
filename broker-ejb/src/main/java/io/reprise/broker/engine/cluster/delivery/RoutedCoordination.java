package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.Routes;
import io.reprise.broker.engine.deliver.LockTable;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.ClusterLock;
import io.reprise.broker.model.vpn.Coordination;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Takes locks at the current owner of a VPN. */
public record RoutedCoordination(Routes routes) implements Coordination {
    static LockTable tableOf(Broker local, String vpnName) {
        return FeatureHost.of(() -> local)
                .scope(Caller.management(vpnName))
                .core()
                .dispatch()
                .locks();
    }

    @Override
    public Optional<ClusterLock> tryLock(String vpnName, String name, String demand, ClusterLock.Holder holder) {
        return routes.call(
                vpnName,
                () -> tableOf(routes.local(), vpnName).tryLock(name, demand, holder),
                link -> LinkedLock.tryLock(LinkedOwner.of(link), name, demand, holder));
    }

    @Override
    public long term(String vpnName) {
        return routes.call(
                vpnName,
                () -> tableOf(routes.local(), vpnName).term(),
                link -> LinkedOwner.of(link).open(Command.TERM.to(0)).readLong());
    }

    @Override
    public Executor workers() {
        return routes.workers();
    }
}
