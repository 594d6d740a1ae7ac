package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.spi.management.Checklist;
import io.reprise.broker.model.spi.management.DatabaseLatency;
import io.reprise.broker.model.store.Vpn;
import io.reprise.broker.model.vpn.VpnName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists, creates and opens the stored VPNs of a broker. {@link Database} implements it on MariaDB. Thread-safe. */
public interface VpnCatalog extends AutoCloseable {
    /** Returns the names of all VPNs in sorted order. They always include {@code default}. */
    List<String> vpnNames();

    PoolSize poolSize();

    /** Returns the database server's variables that affect the broker; none if there is no server. Blocks. */
    default Map<String, String> serverSettings() {
        return Map.of();
    }

    /** Measures the database server; zero if there is none. Blocks. */
    default DatabaseLatency latency() {
        return new DatabaseLatency(Duration.ZERO, Duration.ZERO);
    }

    /**
     * Returns the number of undo log records that InnoDB has yet to purge [LOG.md L18].
     *
     * @throws BrokerException if the database is unavailable
     */
    long historyListLength();

    /** Empty if this server keeps no record of log positions. */
    default Optional<RestoreDetector> restoreDetector() {
        return Optional.empty();
    }

    /** Returns the stored row of a VPN, whichever broker owns it, or empty if the VPN does not exist. */
    Optional<Vpn> vpn(String name);

    /**
     * Creates an empty VPN. Rows left by a deleted VPN of the same name are removed first.
     *
     * @throws BrokerException {@code ALREADY_EXISTS}; {@code NOT_ALLOWED} while another broker is creating or cleaning
     *     up this VPN; or if the database fails
     */
    void createVpn(VpnName name, VpnSettings settings);

    /**
     * Deletes the rows that a deleted VPN has left. Does nothing if the VPN has been recreated.
     *
     * @throws FencedException if another broker cleans up or recreates the VPN at the same time
     * @throws StoreUnavailableException if the database fails; the call may be repeated
     */
    void cleanUpDeletedVpn(String vpn);

    /**
     * Takes over a VPN. From then on, the former owner cannot write, even if it is still running.
     *
     * @param node this broker's display name
     * @throws BrokerException if the VPN does not exist, a live owner holds it (the message names that owner), or the
     *     database fails
     */
    VpnStore openVpn(String vpn, String node);

    /** Ownership by heartbeat, which replaces {@link #openVpn} in a cluster and on Galera. */
    OwnerTable owners();

    /** Never blocks. */
    LevelTable levels();

    /** Never blocks. */
    XaServerTable xaServers();

    /** Identifies the stored data. It is the same on all members of a Galera cluster, and differs for a restored dump. May block. */
    String identity();

    /** Closes the catalog. All stores that it has opened must be closed first. */
    @Override
    void close();

    /**
     * Runs the statements of a takeover without any lasting effect, and returns the store of an empty VPN that does not exist and keeps
     * nothing. Empty if there is nothing to warm up. Blocks.
     */
    default Optional<VpnStore> rehearseTakeover() {
        return Optional.empty();
    }

    /** Reports where the database departs from the production checklist, if this many nodes use it. */
    default void advise(int nodes, Checklist.Report report) {}
}
