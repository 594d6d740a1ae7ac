package io.reprise.broker.model.spi.wire;

import java.net.URI;

/** An open port. */
public record ListenerView(Protocol protocol, boolean tls, boolean webSocket, String address, int port) {
    /** A port without WebSocket framing. */
    public ListenerView(Protocol protocol, boolean tls, String address, int port) {
        this(protocol, tls, false, address, port);
    }

    public String scheme() {
        return (webSocket ? "ws" : protocol.slug()) + (tls ? "s" : "");
    }

    public URI uri() {
        return URI.create(scheme() + "://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + port);
    }
}
