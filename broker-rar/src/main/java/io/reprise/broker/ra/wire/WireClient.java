package io.reprise.broker.ra.wire;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.access.LoginWatch;
import java.time.Instant;

/** A client that has logged in, and its VPN with the client's access rules applied. It is disconnected after its expiry, or when its login is withdrawn. */
public record WireClient(String vpnName, ClientIdentity identity, VpnSpi vpn, Instant expiry, LoginWatch login) {
    public WireClient(String vpnName, ClientIdentity identity, VpnSpi vpn) {
        this(vpnName, identity, vpn, Instant.MAX, LoginWatch.NONE);
    }
}
