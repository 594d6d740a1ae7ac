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

/** The client ids in use on one broker or cluster. Within a VPN each names one connection at a time [JMS 3.1 §6.1.2]. Thread-safe. */
public final class ClientIds {
    private final BrokerSpi broker;
    private final Set<Key> inUse = ConcurrentHashMap.newKeySet();

    private record Key(String vpnName, String clientId) {
        String conflict() {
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
     * @param displaced is told if another node's connection took the id while the owner changed
     * @throws BrokerException if the VPN has no owner
     */
    public Runnable take(String vpnName, String clientId, Consumer<BrokerException> displaced)
            throws InvalidClientIDException {
        Key key = new Key(vpnName, clientId);
        if (!inUse.add(key)) {
            throw new InvalidClientIDException(key.conflict());
        }
        Reservation reservation = new Reservation(key, displaced);
        boolean reserved = false;
        try {
            reserved = broker.coordination().isEmpty() || reservation.lock();
        } finally {
            if (!reserved) {
                reservation.free();
            }
        }
        if (!reserved) {
            throw new InvalidClientIDException(key.conflict());
        }
        return reservation::free;
    }

    /** Renews its lock at each new owner. */
    private final class Reservation {
        private final Key key;
        private final Consumer<BrokerException> displaced;
        private @Nullable LockSpi lock;
        private volatile boolean freed;

        Reservation(Key key, Consumer<BrokerException> displaced) {
            this.key = key;
            this.displaced = displaced;
        }

        synchronized boolean lock() {
            AtomicBoolean lost = new AtomicBoolean();
            lock = broker.coordination()
                    .orElseThrow()
                    .tryLock(key.vpnName(), "jms/" + key.clientId(), "", () -> {
                        if (lost.compareAndSet(false, true)) {
                            // The connection learns from VpnEndListeners if the VPN is gone.
                            new OwnerRetry(broker, key.vpnName()).start(() -> !freed, this::renew, gone -> {});
                        }
                    })
                    .orElse(null);
            return lock != null;
        }

        private synchronized void renew() {
            if (!freed && !lock()) {
                displaced.accept(new BrokerException(ErrorCode.ALREADY_EXISTS, key.conflict()));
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
