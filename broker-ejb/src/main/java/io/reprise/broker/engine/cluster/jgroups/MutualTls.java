package io.reprise.broker.engine.cluster.jgroups;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import javax.net.ssl.SSLServerSocket;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TP;

/** Members trust the client identities that other members send, so a port that other hosts can reach must authenticate its peers. */
final class MutualTls {
    private MutualTls() {}

    static void requireOffLoopback(TP transport) {
        InetAddress address = transport.getBindAddress();
        if (!address.isLoopbackAddress() && !authenticatesPeers(transport)) {
            throw new IllegalStateException(
                    "The cluster address " + address.getHostAddress()
                            + " is not a loopback address, so it requires TCP with mutual TLS. Run reprise-cluster.cli with reprise.cluster.keyStore and reprise.cluster.trustStore");
        }
    }

    private static boolean authenticatesPeers(TP transport) {
        try (ServerSocket unbound = transport.getSocketFactory().createServerSocket("reprise.tls-check")) {
            // The other transports do not use the factory's TLS sockets.
            return transport instanceof TCP && unbound instanceof SSLServerSocket tls && tls.getNeedClientAuth();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot check the cluster's TLS settings", e);
        }
    }
}
