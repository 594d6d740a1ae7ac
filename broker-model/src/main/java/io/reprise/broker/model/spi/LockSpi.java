package io.reprise.broker.model.spi;

/** A cluster lock whose holder can change queues and durable subscriptions. A change is rejected if its node has lost the lock meanwhile. */
public interface LockSpi extends ClusterLock {
    /**
     * Applies a change, unless the lock was lost because the VPN changed owner or this node lost its connection to the
     * owner. The change is never repeated at another owner, and the lock's next holder sees it. Blocks.
     */
    void change(QueueChange change);
}
