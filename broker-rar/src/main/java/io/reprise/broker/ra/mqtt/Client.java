package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.vpn.Caller;

/** An authenticated MQTT connection, as passed to its session. */
record Client(ConnectRequest request, ClientIdentity identity, VpnSpi vpn, ClientSocket socket, Packets packets) {
    String id() {
        return request.clientId();
    }

    Caller caller() {
        return Caller.client(vpn.name(), identity);
    }
}
