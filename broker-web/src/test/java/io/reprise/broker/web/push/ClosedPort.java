package io.reprise.broker.web.push;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/** A loopback port that refuses connections. It stays bound, so no other process can take it. */
final class ClosedPort implements AutoCloseable {
    private final Socket socket = new Socket();

    ClosedPort() throws IOException {
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    int port() {
        return socket.getLocalPort();
    }

    /** Starts a target on the port. */
    WebHook open() throws IOException {
        close();
        return new WebHook(port());
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
