package io.reprise.broker.engine.client;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ClientView;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The current and recent clients of a VPN, kept only in this server's memory. Beyond {@link #MAX_CLIENTS}, each new
 * client evicts the one that has been idle longest, whose counters restart if it returns. Clients with a flow or
 * subscription are never evicted. Thread-safe.
 */
public final class ClientRegistry {
    static final int MAX_CLIENTS = 1_000;
    /** Longer names are truncated, because clients choose them freely and they are only displayed. */
    static final int MAX_NAME_LENGTH = 160;

    private final ConcurrentSkipListMap<String, ClientCounters> byName = new ConcurrentSkipListMap<>();
    private final InstantSource clock;

    public ClientRegistry(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns the counters of a client, registering it on first use. The username is empty if unknown. */
    public ClientCounters client(String name, String username) {
        if (name.isBlank()) {
            return ClientCounters.ANONYMOUS;
        }
        String truncatedName = name.length() <= MAX_NAME_LENGTH ? name : name.substring(0, MAX_NAME_LENGTH);
        ClientCounters counters = byName.get(truncatedName);
        if (counters == null) {
            counters = register(truncatedName);
        }
        counters.username(username);
        return counters;
    }

    private synchronized ClientCounters register(String name) {
        ClientCounters existing = byName.get(name);
        if (existing != null) {
            return existing;
        }
        if (byName.size() >= MAX_CLIENTS) {
            evictLongestIdle();
        }
        ClientCounters created = new ClientCounters(name, clock);
        byName.put(name, created);
        return created;
    }

    private void evictLongestIdle() {
        byName.entrySet().stream()
                .filter(entry -> entry.getValue().isIdle())
                .min(Comparator.comparingLong(entry -> entry.getValue().lastActiveMillis()))
                .ifPresent(entry -> byName.remove(entry.getKey()));
    }

    /** Returns all registered clients, sorted by name. */
    public List<ClientView> list() {
        return byName.values().stream().map(ClientCounters::view).toList();
    }

    /** Returns the statistics of a client, or throws {@code NOT_FOUND}. */
    public ClientView view(String name) {
        ClientCounters counters = byName.get(name);
        if (counters == null) {
            throw new BrokerException(ErrorCode.NOT_FOUND, "client '" + name + "' does not exist");
        }
        return counters.view();
    }
}
