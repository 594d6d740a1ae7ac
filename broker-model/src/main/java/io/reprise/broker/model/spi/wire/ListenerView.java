package io.reprise.broker.model.spi.wire;

import java.net.URI;

/** An open port. */
public record ListenerView(Protocol protocol, boolean tls, String address, int port) {
    public String scheme() {
        return protocol.slug() + (tls ? "s" : "");
    }

    public URI uri() {
        return URI.create(scheme() + "://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + port);
    }
}
