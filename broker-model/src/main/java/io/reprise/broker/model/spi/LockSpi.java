package io.reprise.broker.model.spi;

import io.reprise.broker.model.vpn.ClusterLock;

/** A cluster lock under which queues can be changed, such that a former holder's changes are rejected. */
public interface LockSpi extends ClusterLock {
    /**
     * Changes a queue, unless the lock's link or ownership epoch has ended. The change is never repeated at another owner, and the
     * lock's next holder sees it. Blocks.
     */
    void change(QueueChange change);
}
