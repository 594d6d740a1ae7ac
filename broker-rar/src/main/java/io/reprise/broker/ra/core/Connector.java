package io.reprise.broker.ra.core;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import org.apache.activemq.artemis.api.core.TransportConfiguration;
import org.apache.activemq.artemis.core.remoting.impl.netty.TransportConstants;

/**
 * How a client reaches one core listener of a node.
 *
 * @param httpEndpoint empty unless the listener is an HTTP port
 */
record Connector(String node, String host, int port, boolean tls, String httpEndpoint) {
    private static final String FACTORY = "org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnectorFactory";

    /** Reads a result of {@link #toLine}. */
    static Connector ofLine(String node, String line) {
        String[] fields = line.split("\t", -1);
        return new Connector(node, fields[0], Integer.parseInt(fields[1]), Boolean.parseBoolean(fields[2]), fields[3]);
    }

    String toLine() {
        return host + '\t' + port + '\t' + tls + '\t' + httpEndpoint;
    }

    boolean isHttp() {
        return !httpEndpoint.isEmpty();
    }

    boolean isLoopback() {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
        return address != null && address.isLoopbackAddress();
    }

    /** It has the node's name, because a client prefers its own connector of that name, which can have a trust store. */
    TransportConfiguration toConfiguration() {
        Map<String, Object> parameters = new HashMap<>();
        parameters.put(TransportConstants.HOST_PROP_NAME, host);
        parameters.put(TransportConstants.PORT_PROP_NAME, port);
        parameters.put(TransportConstants.SSL_ENABLED_PROP_NAME, tls);
        if (isHttp()) {
            parameters.put(TransportConstants.HTTP_UPGRADE_ENABLED_PROP_NAME, true);
            parameters.put(TransportConstants.HTTP_UPGRADE_ENDPOINT_PROP_NAME, httpEndpoint);
        }
        return new TransportConfiguration(FACTORY, parameters, node);
    }
}
