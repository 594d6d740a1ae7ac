package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.store.Vpn;
import io.reprise.broker.model.vpn.VpnName;
import java.util.List;
import java.util.Optional;

/** Lists, creates and opens the stored VPNs of a broker. {@link Database} implements it on MariaDB. Thread-safe. */
public interface VpnCatalog extends AutoCloseable {
    /** What is slow or risky about the database but allowed, for people. */
    List<String> warnings();

    /** The VPNs that exist, in the order of names; {@code default} is one of them. Any thread. */
    List<String> vpnNames();

    /** The size of the connection pool. Any thread. */
    PoolSize poolSize();

    /**
     * How many undo log records InnoDB has still to purge [LOG.md L18]. Any thread.
     *
     * @throws BrokerException if the database can't be asked
     */
    long historyListLength();

    /** A VPN as it is stored, whoever serves it; empty if there is none. Any thread. */
    Optional<Vpn> vpn(String name);

    /**
     * Makes a VPN, with nothing on it, whatever one of that name there was before. Any thread.
     *
     * @throws BrokerException {@code ALREADY_EXISTS}, {@code NOT_ALLOWED} while another makes or clears it, or if the database fails
     */
    void createVpn(VpnName name, VpnSettings settings);

    /**
     * Deletes what a deleted VPN has left, or nothing if there is such a VPN again. Any thread.
     *
     * @throws FencedException if another does so too, or makes such a VPN
     * @throws StoreUnavailableException may be run again
     */
    void clearRemains(String vpn);

    /**
     * Takes a VPN over. The former owner, should it still live, can write nothing from then on.
     *
     * @param node who this is, for people
     * @throws BrokerException if there is no such VPN, a live owner holds it (named), or the database fails
     */
    VpnStore openVpn(String vpn, String node);

    /** Ownership by heartbeat, which replaces {@link #openVpn} in a cluster and on Galera. */
    OwnerTable owners();

    /** Identifies the stored data. It is the same on all members of a Galera cluster, and differs for a restored dump. May block. */
    String identity();

    /** The stores given out are to be closed before. */
    @Override
    void close();

    /**
     * Runs the statements of a takeover without any lasting effect, and returns the store of an empty VPN that does not exist and keeps
     * nothing. Empty if there is nothing to warm up. Blocks.
     */
    default Optional<VpnStore> rehearseTakeover() {
        return Optional.empty();
    }
}
