package io.reprise.broker.model.spi.wire;

import io.reprise.broker.model.access.ClientIdentity;
import java.time.Instant;

/**
 * A connection that has completed its handshake.
 *
 * @param id unique until the broker restarts
 * @param clientName the AMQP container id, or the MQTT or Jakarta Messaging client id, under which it also appears among the VPN's clients
 * @param traffic counters that keep rising while the connection is open
 */
public record ConnectionView(
        long id,
        ListenerView listener,
        String vpnName,
        String clientName,
        ClientIdentity identity,
        Instant connectedAt,
        Traffic traffic) {}
