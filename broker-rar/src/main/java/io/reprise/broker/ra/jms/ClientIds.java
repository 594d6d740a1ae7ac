package io.reprise.broker.ra.jms;

import jakarta.jms.InvalidClientIDException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The client ids in use on one broker. Within a VPN each names one connection at a time [JMS 3.1 §6.1.2]. Thread-safe. */
public final class ClientIds {
    private final Set<Key> inUse = ConcurrentHashMap.newKeySet();

    private record Key(String vpnName, String clientId) {}

    /** Reserves the id and returns the action that frees it. */
    public Runnable take(String vpnName, String clientId) throws InvalidClientIDException {
        Key key = new Key(vpnName, clientId);
        if (!inUse.add(key)) {
            throw new InvalidClientIDException("client id '" + clientId + "' is in use by another connection");
        }
        return () -> inUse.remove(key);
    }
}
