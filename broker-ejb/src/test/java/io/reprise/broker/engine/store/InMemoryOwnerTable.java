package io.reprise.broker.engine.store;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Ownership by heartbeat for an {@link InMemoryVpnCatalog}, which several brokers may share. Thread-safe. */
@NullMarked
public final class InMemoryOwnerTable implements OwnerTable {
    private final InMemoryVpnCatalog catalog;
    private final Map<InMemoryVpnStore, Claim> claims = new HashMap<>();
    private final Set<String> silenced = new HashSet<>();
    private volatile boolean heartbeatsAssumed;
    private volatile Duration ownerSilence = Duration.ofSeconds(6);

    private static final class Claim {
        final String node;
        final String address;
        long touch;
        boolean released;

        Claim(String node, String address) {
            this.node = node;
            this.address = address;
        }
    }

    InMemoryOwnerTable(InMemoryVpnCatalog catalog) {
        this.catalog = catalog;
    }

    /** Scales all intervals of the election. Call it before a broker starts. */
    public void ownerSilence(Duration value) {
        ownerSilence = value;
    }

    @Override
    public Duration ownerSilence() {
        return ownerSilence;
    }

    /** Hides a node's heartbeats and releases, and refuses its takeovers, as if it were frozen or killed. */
    public synchronized void silence(String node) {
        silenced.add(node);
    }

    /** Shows a new heartbeat of every open store at every read, so that a slow machine causes no takeover. */
    public void assumeHeartbeats() {
        heartbeatsAssumed = true;
    }

    /** Ends {@link #silence}. */
    public synchronized void resume(String node) {
        silenced.remove(node);
    }

    @Override
    public boolean requiresHeartbeat() {
        return false;
    }

    @Override
    public synchronized List<OwnerRow> read() {
        return catalog.stores().stream().map(this::row).toList();
    }

    private OwnerRow row(InMemoryVpnStore store) {
        Claim claim = claims.get(store);
        if (claim == null) {
            return new OwnerRow(store.vpn(), 0, 0, "", "", false, 0, Instant.EPOCH);
        }
        if (!silenced.contains(claim.node)) {
            claim.touch = heartbeatsAssumed ? claim.touch + (store.isClosed() ? 0 : 1) : store.heartbeats();
            claim.released = store.isClosed();
        }
        return new OwnerRow(
                store.vpn(),
                store.epoch(),
                claim.touch,
                claim.node,
                claim.address,
                claim.released,
                store.openingCommitNo(),
                Instant.EPOCH);
    }

    @Override
    public synchronized VpnStore takeOver(OwnerRow observed, String node, String address) {
        OwnerRow current = row(catalog.store(observed.vpn()));
        if (silenced.contains(node) || current.epoch() != observed.epoch() || current.touch() != observed.touch()) {
            throw observed.refusal();
        }
        InMemoryVpnStore store = catalog.openVpn(observed.vpn(), node);
        claims.put(store, new Claim(node, address));
        return store;
    }
}
