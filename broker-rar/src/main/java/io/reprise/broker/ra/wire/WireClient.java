package io.reprise.broker.ra.wire;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.spi.VpnSpi;
import java.time.Instant;

/** A client that has logged in, and its VPN with the client's access rules applied. It is disconnected after its expiry. */
public record WireClient(String vpnName, ClientIdentity identity, VpnSpi vpn, Instant expiry) {
    public WireClient(String vpnName, ClientIdentity identity, VpnSpi vpn) {
        this(vpnName, identity, vpn, Instant.MAX);
    }
}
