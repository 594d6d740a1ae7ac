package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.deliver.remote.EngineConnection;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * An AMQP or MQTT client of another node, as the node that owns the VPN sees it.
 *
 * @param reads runs its sessions' reads, and pauses them while too much data waits to be sent to that node
 * @param enlisted the deliveries in unfinished transactions, by handle; they outlive their sessions
 */
record HostedConnection(EngineConnection engine, Executor reads, Map<Long, HostedSession> enlisted) {

    /** @param byHandle the unsettled deliveries that were sent on the link */
    static HostedConnection open(Link link, Map<Long, HostedSession> byHandle) {
        return new HostedConnection(
                new EngineConnection(byHandle::containsKey),
                link.withBackPressure(HostedFlow.serialTasks(link)),
                new ConcurrentHashMap<>());
    }

    void end(ConnectionEnd how) {
        engine.end(how);
        enlisted.forEach((handle, session) -> session.remove(handle));
    }
}
