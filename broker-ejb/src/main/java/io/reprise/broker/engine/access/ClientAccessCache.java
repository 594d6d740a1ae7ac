package io.reprise.broker.engine.access;

import io.reprise.broker.model.access.ClientIdentity;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Caches each client's {@link ClientAccess}, so that its rules are not recomputed per call. Thread-safe. */
public final class ClientAccessCache {
    private static final int MAX_ENTRIES = 1_000;

    private final String vpn;
    private final Map<ClientIdentity, ClientAccess> byClient = new ConcurrentHashMap<>();

    public ClientAccessCache(String vpn) {
        this.vpn = vpn;
    }

    /** Returns the access checker for a client; null stands for a management call. */
    public ClientAccess of(@Nullable ClientIdentity client) {
        if (client == null) {
            return ClientAccess.MANAGEMENT;
        }
        ClientAccess access = byClient.get(client);
        if (access != null) {
            return access;
        }
        if (byClient.size() >= MAX_ENTRIES) {
            byClient.clear();
        }
        return byClient.computeIfAbsent(client, identity -> new ClientAccess(vpn, identity));
    }
}
