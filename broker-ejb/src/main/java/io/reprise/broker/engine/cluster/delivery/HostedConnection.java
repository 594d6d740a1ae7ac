package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.model.consumer.RemoteConnection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The engine's side of an AMQP or MQTT connection to another node.
 *
 * @param tasks runs the handlers of its receivers
 * @param enlisted the deliveries in unfinished transactions by handle, which outlive their receivers
 */
record HostedConnection(RemoteConnection engine, TaskQueue tasks, Map<Long, HostedReceiver> enlisted) {
    static HostedConnection open(HostedFlow flow) {
        TaskQueue tasks = new TaskQueue(flow.link());
        return new HostedConnection(
                flow.vpn().openRemoteConnection(flow.link().whenRoom(tasks)), tasks, new ConcurrentHashMap<>());
    }

    void end(ConnectionEnd how) {
        how.apply(engine);
        enlisted.forEach((handle, receiver) -> receiver.remove(handle));
    }
}
