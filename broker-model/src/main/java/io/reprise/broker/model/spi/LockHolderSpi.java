package io.reprise.broker.model.spi;

import io.reprise.broker.model.vpn.ClusterLock;

/** {@link ClusterLock.Holder} without default methods. The product implements this interface instead. */
public interface LockHolderSpi extends ClusterLock.Holder {
    @Override
    void demanded(String demand);
}
