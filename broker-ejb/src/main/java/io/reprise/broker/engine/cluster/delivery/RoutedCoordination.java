package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.Routes;
import io.reprise.broker.model.spi.ClusterLock;
import io.reprise.broker.model.spi.CoordinationSpi;
import io.reprise.broker.model.spi.LockSpi;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Takes locks at the current owner of a VPN. */
public record RoutedCoordination(Routes routes) implements CoordinationSpi {
    @Override
    public Optional<LockSpi> tryLock(String vpnName, String name, String demand, ClusterLock.Holder holder) {
        return routes.call(
                vpnName,
                () -> EpochLocks.of(routes.local(), vpnName).tryLock(name, demand, holder),
                link -> LinkedLock.tryLock(LinkedOwner.of(link), name, demand, holder));
    }

    @Override
    public long term(String vpnName) {
        return routes.call(
                vpnName,
                () -> EpochLocks.of(routes.local(), vpnName).table().term(),
                link -> LinkedOwner.of(link).open(Command.TERM.to(0)).readLong());
    }

    @Override
    public Executor workers() {
        return routes.workers();
    }
}
