package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ClusterLock;
import io.reprise.broker.model.spi.CoordinationSpi;
import io.reprise.broker.model.spi.LockSpi;
import io.reprise.broker.model.spi.QueueChange;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Gives one node of a cluster the right to change a session. The node holds it while the client is connected, and while
 * it checks the will and expiry of an offline session. On a single server it is always granted. Used only on its
 * session's executor.
 */
final class SessionLock {
    private final Optional<CoordinationSpi> cluster;
    private final BrokerSpi broker;
    private final SessionId id;
    private final Runnable interrupted;
    private @Nullable LockSpi lock;

    /** The most recent lock. It is kept after {@link #release}, so that a write that finishes late is still checked against it. */
    private @Nullable LockSpi latest;

    private Events events = new Events();

    /** @param interrupted runs on any thread when there is a new {@link #interruption} */
    SessionLock(BrokerSpi broker, SessionId id, Runnable interrupted) {
        cluster = broker.coordination();
        this.broker = broker;
        this.id = id;
        this.interrupted = interrupted;
    }

    /**
     * Takes the lock unless another node has it. Blocks. If {@code eviction} is not null, that node disconnects its
     * client with that reason.
     */
    boolean tryAcquire(@Nullable Reason eviction) {
        if (cluster.isPresent() && lock == null) {
            events = new Events();
            lock = cluster.get()
                    .tryLock(id.vpn(), "mqtt/" + id.clientId(), eviction == null ? "" : eviction.name(), events)
                    .orElse(null);
            latest = lock == null ? latest : lock;
            return lock != null;
        }
        return true;
    }

    /** Returns why the lock must be given up, or null. */
    @Nullable
    Reason interruption() {
        return lock == null ? null : events.interruption.get();
    }

    /** Keeps a node that has lost the lock from overwriting the records of its successor. */
    WorkUnit fence(WorkUnit unit) {
        return latest == null ? unit : latest.fence(unit);
    }

    /** Applies a queue change with the same fencing, and blocks until it is durable. */
    void change(QueueChange change) {
        if (latest == null) {
            change.applyTo(broker.routing());
        } else {
            latest.change(change);
        }
    }

    void release() {
        if (lock != null) {
            lock.close();
            lock = null;
        }
    }

    private final class Events implements ClusterLock.Holder {
        private final AtomicReference<@Nullable Reason> interruption = new AtomicReference<>();

        @Override
        public void lost() {
            interrupt(Reason.UNAVAILABLE);
        }

        @Override
        public void demanded(String demand) {
            interrupt(Reason.valueOf(demand));
        }

        private void interrupt(Reason reason) {
            if (interruption.compareAndSet(null, reason)) {
                interrupted.run();
            }
        }
    }
}
