package io.reprise.broker.ra.wire;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.spi.VpnSpi;

/**
 * A client that has logged in.
 *
 * @param vpn the VPN with this client's access rules applied
 */
public record WireClient(String vpnName, ClientIdentity identity, VpnSpi vpn) {}
