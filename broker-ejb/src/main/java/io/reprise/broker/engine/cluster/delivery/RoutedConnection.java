package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.deliver.remote.EngineConnection;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import io.reprise.broker.model.spi.consumer.ConsumerConnection;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.FlowDecorator;
import java.util.HashMap;
import java.util.Map;

/** An AMQP or MQTT connection whose sessions run where their flows are bound: in this node's engine, or on another cluster node. */
public final class RoutedConnection implements ConsumerConnection {

    private final ConsumerConnection local = new EngineConnection();
    private final Map<LinkedOwner, Long> idAtOwner = new HashMap<>(2);

    @Override
    public synchronized ConsumerSession openSession(ConsumerFlow flow) {
        return FlowDecorator.unwrap(flow) instanceof LinkedFlow linked
                ? linked.attach(idAtOwner.computeIfAbsent(linked.owner, LinkedOwner::nextId))
                : local.openSession(flow);
    }

    @Override
    public synchronized void end(ConnectionEnd how) {
        local.end(how);
        idAtOwner.forEach((owner, id) -> owner.send(Codecs.CONNECTION_END.write(Command.END_CONNECTION.to(id), how)));
        idAtOwner.clear();
    }
}
