package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.store.VpnCatalog;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.VpnName;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Limits the number of VPNs, so that their dedicated connections cannot exhaust the pool. Thread-safe. */
final class VpnCapacity {
    /** One for the commit thread and one for the owner's lock. */
    private static final int CONNECTIONS_PER_VPN = 2;

    /** For reads, large bodies and checkpoints of all VPNs. */
    private static final int SHARED_CONNECTIONS = 2;

    private final Supplier<VpnCatalog> database;
    private final Object creating = new Object();
    private final Set<String> reserved = new HashSet<>(Set.of(Broker.DEFAULT_VPN));

    VpnCapacity(Supplier<VpnCatalog> database) {
        this.database = database;
    }

    void create(VpnName name, VpnSettings settings) {
        synchronized (creating) {
            List<String> existing = database.get().vpnNames();
            if (!existing.contains(name.text())) {
                requireRoom(name.text(), existing.size() + 1);
            }
            database.get().createVpn(name, settings);
        }
    }

    /** Called before a VPN is opened, because it may have been created when the pool was larger, or by another server. */
    synchronized void reserve(String vpn) {
        if (!reserved.contains(vpn) && !database.get().poolSize().assumed()) {
            requireRoom(vpn, reserved.size() + 1);
            reserved.add(vpn);
        }
    }

    synchronized void release(String vpn) {
        reserved.remove(vpn);
    }

    private void requireRoom(String vpn, int vpns) {
        int needed = vpns * CONNECTIONS_PER_VPN + SHARED_CONNECTIONS;
        int available = database.get().poolSize().connections();
        if (needed > available) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "VPN '" + vpn + "' would exhaust the pool of " + available
                            + " database connections. Set reprise.db.connections (max-pool-size of datasource RepriseDS) to at least "
                            + needed + ".");
        }
    }
}
