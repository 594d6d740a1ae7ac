package io.reprise.broker.model.compat;

import io.reprise.broker.model.spi.CoordinationSpi;
import io.reprise.broker.model.vpn.ClusterLock;
import io.reprise.broker.model.vpn.Coordination;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Implements the public {@link Coordination} API on top of the internal {@link CoordinationSpi}. */
record CoordinationAdapter(CoordinationSpi coordination) implements Coordination {
    @Override
    public Optional<ClusterLock> tryLock(String vpnName, String name, String demand, ClusterLock.Holder holder) {
        return coordination.tryLock(vpnName, name, demand, holder).map(ClusterLock.class::cast);
    }

    @Override
    public long term(String vpnName) {
        return coordination.term(vpnName);
    }

    @Override
    public Executor workers() {
        return coordination.workers();
    }
}
