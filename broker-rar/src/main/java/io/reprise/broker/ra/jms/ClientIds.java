package io.reprise.broker.ra.jms;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ClusterLock;
import io.reprise.broker.model.spi.LockSpi;
import io.reprise.broker.model.spi.QueueChange;
import jakarta.jms.InvalidClientIDException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The client ids in use. Only one connection per VPN may use each, cluster-wide [JMS 3.1 §6.1.2]. Thread-safe. */
public final class ClientIds {
    private final BrokerSpi broker;
    private final Map<Key, Reservation> inUse = new ConcurrentHashMap<>();

    private record Key(String vpnName, String clientId) {
        String conflictMessage() {
            return "client id '" + clientId + "' is in use by another connection";
        }
    }

    private ClientIds(BrokerSpi broker) {
        this.broker = broker;
    }

    public static ClientIds of(BrokerSpi broker) {
        return broker.shared(ClientIds.class, () -> new ClientIds(broker));
    }

    /**
     * Reserves the id and returns the action that frees it. In a cluster, both wait for the VPN's owner.
     *
     * @param onDisplaced called if a connection on another node took the id during a change of owner
     * @throws BrokerException if the VPN has no owner
     */
    public Runnable reserve(String vpnName, String clientId, Consumer<BrokerException> onDisplaced)
            throws InvalidClientIDException {
        Key key = new Key(vpnName, clientId);
        Reservation reservation = new Reservation(key, onDisplaced);
        if (inUse.putIfAbsent(key, reservation) != null) {
            throw new InvalidClientIDException(key.conflictMessage());
        }
        boolean reserved = false;
        try {
            reserved = broker.coordination().isEmpty() || reservation.lock();
        } finally {
            if (!reserved) {
                reservation.free();
            }
        }
        if (!reserved) {
            throw new InvalidClientIDException(key.conflictMessage());
        }
        return reservation::free;
    }

    /**
     * Changes a client's durable subscription. In a cluster, a connection that has lost its reserved id is refused. Beans
     * and pooled connections reserve none, because they share an id by design, also across nodes. Blocks.
     */
    public void change(String vpnName, String clientId, QueueChange change) {
        Reservation reservation = inUse.get(new Key(vpnName, clientId));
        if (reservation == null || broker.coordination().isEmpty()) {
            change.applyTo(broker.routing());
        } else {
            reservation.change(change);
        }
    }

    /** Throws {@code ALREADY_EXISTS} if the id was reserved here, and another node's connection has taken it. Blocks. */
    void requireNotDisplaced(String vpnName, String clientId) {
        Reservation reservation = inUse.get(new Key(vpnName, clientId));
        if (reservation != null && broker.coordination().isPresent()) {
            var unused = reservation.requireLock();
        }
    }

    /** A reserved client id. In a cluster it holds a lock, which it acquires again when the VPN's owner changes. */
    private final class Reservation {
        private final Key key;
        private final Consumer<BrokerException> onDisplaced;
        private @Nullable LockSpi lock;
        private AtomicBoolean lockLost = new AtomicBoolean();
        private volatile boolean freed;

        Reservation(Key key, Consumer<BrokerException> onDisplaced) {
            this.key = key;
            this.onDisplaced = onDisplaced;
        }

        synchronized boolean lock() {
            AtomicBoolean lost = new AtomicBoolean();
            lock = broker.coordination()
                    .orElseThrow()
                    .tryLock(key.vpnName(), "jms/" + key.clientId(), "", ClusterLock.Holder.onLoss(() -> {
                        if (lost.compareAndSet(false, true)) {
                            // Failures are ignored here: VpnEndListeners notifies the connection if the VPN is gone.
                            new OwnerRetry(broker, key.vpnName()).start(() -> !freed, this::renew, gone -> {});
                        }
                    }))
                    .orElse(null);
            lockLost = lost;
            return lock != null;
        }

        /** Returns the lock, acquiring it again if it was lost; null if the id is freed or another connection has it. */
        private @Nullable LockSpi heldLock() {
            return !freed && ((lock != null && !lockLost.get()) || lock()) ? lock : null;
        }

        synchronized void change(QueueChange change) {
            requireLock().change(change);
        }

        synchronized LockSpi requireLock() {
            // Waits out a failover, because a change under a lock is not passed on to the next owner.
            var unused = broker.coordination().orElseThrow().term(key.vpnName());
            LockSpi held = heldLock();
            if (held == null) {
                throw new BrokerException(ErrorCode.ALREADY_EXISTS, key.conflictMessage());
            }
            return held;
        }

        private synchronized void renew() {
            if (!freed && heldLock() == null) {
                onDisplaced.accept(new BrokerException(ErrorCode.ALREADY_EXISTS, key.conflictMessage()));
            }
        }

        synchronized void free() {
            freed = true;
            if (lock != null) {
                lock.close();
            }
            inUse.remove(key);
        }
    }
}
