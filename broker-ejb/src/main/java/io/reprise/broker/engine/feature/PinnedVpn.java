package io.reprise.broker.engine.feature;

import io.reprise.broker.engine.access.ClientAccessCache;
import io.reprise.broker.engine.client.ClientRegistry;
import io.reprise.broker.engine.commit.CommitCounters;

/** A VPN that stays in one epoch, also after this server has lost it or opened it again. Thread-safe. */
record PinnedVpn(LocalVpn current, VpnEpoch epoch) implements LocalVpn {
    @Override
    public VpnEpoch epochOrNull() {
        return epoch;
    }

    @Override
    public String vpn() {
        return current.vpn();
    }

    @Override
    public ClientRegistry clients() {
        return current.clients();
    }

    @Override
    public ClientAccessCache accesses() {
        return current.accesses();
    }

    @Override
    public CommitCounters counters() {
        return current.counters();
    }
}
