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
public final class Clients {
    static final int MOST = 1_000;
    /** Longer names are truncated, because clients choose them freely and they are only displayed. */
    static final int LONGEST_NAME = 160;

    private final ConcurrentSkipListMap<String, ClientTally> known = new ConcurrentSkipListMap<>();
    private final InstantSource clock;

    public Clients(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * Returns the counters of a client, registering it on first use.
     *
     * @param username the username that the client reports; empty if unknown
     */
    public ClientTally client(String name, String username) {
        if (name.isBlank()) {
            return ClientTally.NOBODY;
        }
        String kept = name.length() <= LONGEST_NAME ? name : name.substring(0, LONGEST_NAME);
        ClientTally tally = known.get(kept);
        if (tally == null) {
            tally = enter(kept);
        }
        tally.username(username);
        return tally;
    }

    private synchronized ClientTally enter(String name) {
        ClientTally there = known.get(name);
        if (there != null) {
            return there;
        }
        if (known.size() >= MOST) {
            forgetIdlest();
        }
        ClientTally made = new ClientTally(name, clock);
        known.put(name, made);
        return made;
    }

    private void forgetIdlest() {
        known.entrySet().stream()
                .filter(entry -> entry.getValue().isIdle())
                .min(Comparator.comparingLong(entry -> entry.getValue().lastMillis()))
                .ifPresent(entry -> known.remove(entry.getKey()));
    }

    /** Returns all registered clients, sorted by name. */
    public List<ClientView> list() {
        return known.values().stream().map(ClientTally::view).toList();
    }

    /**
     * Returns the statistics of a client.
     *
     * @throws BrokerException {@code NOT_FOUND} if the client is not registered
     */
    public ClientView view(String name) {
        ClientTally tally = known.get(name);
        if (tally == null) {
            throw new BrokerException(ErrorCode.NOT_FOUND, "client '" + name + "' does not exist");
        }
        return tally.view();
    }
}
