package io.reprise.broker.model.spi;

import io.reprise.broker.model.vpn.ClusterLock;
import io.reprise.broker.model.vpn.Coordination;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Lets the adapters of a cluster act as one broker. For the contracts, see {@link Coordination}. */
public interface CoordinationSpi {
    Optional<LockSpi> tryLock(String vpnName, String name, String demand, ClusterLock.Holder holder);

    long term(String vpnName);

    Executor workers();
}
