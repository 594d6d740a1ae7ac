package io.reprise.broker.engine.feature;

import io.reprise.broker.engine.access.ClientAccessCache;
import io.reprise.broker.engine.client.ClientRegistry;
import io.reprise.broker.engine.commit.CommitCounters;
import org.jspecify.annotations.Nullable;

/** A VPN on this server, which may lose and regain its ownership. Thread-safe. */
public interface LocalVpn {
    String vpn();

    /** Returns the current period of ownership, or throws the reason why the VPN is not served here. */
    VpnEpoch epoch();

    @Nullable
    VpnEpoch epochOrNull();

    ClientRegistry clients();

    ClientAccessCache accesses();

    CommitCounters counters();
}
