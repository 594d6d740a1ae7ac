package io.reprise.broker.ra.outbound;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionManager;
import java.io.Serial;

/**
 * One connection definition for all VPNs, so that a new VPN needs no change to any server. Its pool must be divided by
 * {@link SessionRequest}, or a transaction that sends to two VPNs would get the same connection for both [WILDFLY.md 96].
 */
public class AllVpnsManagedConnectionFactory extends RepriseManagedConnectionFactory {
    @Serial
    private static final long serialVersionUID = 1L;

    @Override
    public Object createConnectionFactory(ConnectionManager manager) throws ResourceException {
        return new VpnFactories(factories(manager));
    }
}
