package io.reprise.broker.web.live;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.spi.access.LoginWatch;
import io.reprise.broker.web.undertow.ClientConnection;
import java.security.Principal;

/** The principal of a WebSocket, which carries the client's VPN, identity, login and connection. Immutable. */
record SocketUser(String vpn, ClientIdentity client, LoginWatch login, ClientConnection connection)
        implements Principal {
    @Override
    public String getName() {
        return client.username();
    }
}
