package io.reprise.broker.web.live;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.web.undertow.ClientConnection;
import java.security.Principal;

/** The user of a WebSocket, with where it comes from and whether it is an administrator. Immutable. */
record SocketUser(ClientIdentity client, ClientConnection connection) implements Principal {
    @Override
    public String getName() {
        return client.username();
    }
}
