package io.reprise.broker.ra.jms;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.LockSpi;
import jakarta.jms.InvalidClientIDException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The client ids in use. Only one connection per VPN may use each, cluster-wide [JMS 3.1 §6.1.2]. Thread-safe. */
public final class ClientIds {
    private final BrokerSpi broker;
    private final Set<Key> inUse = ConcurrentHashMap.newKeySet();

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
        if (!inUse.add(key)) {
            throw new InvalidClientIDException(key.conflictMessage());
        }
        Reservation reservation = new Reservation(key, onDisplaced);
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

    /** A reserved client id. In a cluster it holds a lock, which it acquires again when the VPN's owner changes. */
    private final class Reservation {
        private final Key key;
        private final Consumer<BrokerException> onDisplaced;
        private @Nullable LockSpi lock;
        private volatile boolean freed;

        Reservation(Key key, Consumer<BrokerException> onDisplaced) {
            this.key = key;
            this.onDisplaced = onDisplaced;
        }

        synchronized boolean lock() {
            AtomicBoolean lost = new AtomicBoolean();
            lock = broker.coordination()
                    .orElseThrow()
                    .tryLock(key.vpnName(), "jms/" + key.clientId(), "", () -> {
                        if (lost.compareAndSet(false, true)) {
                            // Failures are ignored here: VpnEndListeners notifies the connection if the VPN is gone.
                            new OwnerRetry(broker, key.vpnName()).start(() -> !freed, this::renew, gone -> {});
                        }
                    })
                    .orElse(null);
            return lock != null;
        }

        private synchronized void renew() {
            if (!freed && !lock()) {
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
