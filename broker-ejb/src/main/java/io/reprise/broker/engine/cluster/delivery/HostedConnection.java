package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.deliver.EngineConnection;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * The engine's side of an AMQP or MQTT connection to another node.
 *
 * @param reads where its sessions take messages, while the link has room for them
 * @param enlisted the deliveries in unfinished transactions by handle, which outlive their sessions
 */
record HostedConnection(EngineConnection engine, Executor reads, Map<Long, HostedSession> enlisted) {

    static HostedConnection open(Link link) {
        return new HostedConnection(
                new EngineConnection(), link.withBackPressure(HostedFlow.serialTasks(link)), new ConcurrentHashMap<>());
    }

    void end(ConnectionEnd how) {
        engine.end(how);
        enlisted.forEach((handle, session) -> session.remove(handle));
    }
}
