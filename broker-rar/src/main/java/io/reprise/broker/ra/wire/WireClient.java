package io.reprise.broker.ra.wire;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.spi.VpnSpi;

/** A client that has logged in, and its VPN with the client's access rules applied. */
public record WireClient(String vpnName, ClientIdentity identity, VpnSpi vpn) {}
