package io.reprise.broker.model.spi;

import io.reprise.broker.model.publish.WorkUnit;

/** A named lock that has at most one holder in the cluster; see {@link CoordinationSpi#tryLock}. Thread-safe. */
public interface ClusterLock extends AutoCloseable {
    /** Receives events on a thread that must not block, possibly before the lock has been returned. */
    interface Holder {
        Holder NONE = onLoss(() -> {});

        /** Returns a holder that ignores demands. */
        static Holder onLoss(Runnable action) {
            return new Holder() {
                @Override
                public void lost() {
                    action.run();
                }

                @Override
                public void demanded(String demand) {}
            };
        }

        /** The lock has ended, because the VPN has changed its owner or this node has lost its connection to the owner. */
        void lost();

        /** Another caller wants the lock. */
        void demanded(String demand);
    }

    /** Ties the work unit to this lock and returns it. Its commit fails with {@code DELIVERY_LOST} if the lock has been lost. */
    WorkUnit fence(WorkUnit unit);

    /** Releases the lock, and waits until another node can take it. Idempotent; never throws. */
    @Override
    void close();
}
