package io.reprise.broker.engine.store;

import java.time.Duration;
import java.util.List;

/** The storage for ownership by heartbeat [LOG.md L10]. Thread-safe. */
public interface OwnerTable {

    /** Whether even a broker outside a cluster must use heartbeats, because named locks are not exclusive. */
    boolean requiresHeartbeat();

    /** How long an owner in the cluster view may be silent. Any other owner may be replaced after half of this. */
    Duration ownerSilence();

    /** Returns one row for each existing VPN, or throws a {@link StoreUnavailableException}. */
    List<OwnerRow> read();

    /**
     * Takes over a VPN. The store sends a heartbeat in {@link VpnStore#verifyOwnership}, and releases the VPN when it is closed.
     *
     * @throws BrokerException {@code LIVE_OWNER_EXISTS} if the row has changed since it was observed, or an owner without
     *     heartbeats holds the named lock
     */
    VpnStore takeOver(OwnerRow observed, String node, String address);
}
