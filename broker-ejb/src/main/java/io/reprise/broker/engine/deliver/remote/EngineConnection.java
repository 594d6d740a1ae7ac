package io.reprise.broker.engine.deliver.remote;

import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.EngineSession;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import io.reprise.broker.model.spi.consumer.ConsumerConnection;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * The consumers ({@link RemoteLink}s) of one AMQP or MQTT connection. Its monitor guards them; it is taken before a
 * {@code DispatchMonitor}, and never held across I/O.
 */
public final class EngineConnection implements ConsumerConnection {

    private final ProbeGate gate = new ProbeGate(this);
    private final List<RemoteLink> links = new ArrayList<>();
    private final Set<EngineDelivery> enlisted = new LinkedHashSet<>();
    private final LongPredicate forwarded;

    /** For a client of this node, which may have a message from the moment it is taken. */
    public EngineConnection() {
        this(token -> true);
    }

    /** @param forwarded whether the delivery with a token was sent to the client's node. It must not block */
    public EngineConnection(LongPredicate forwarded) {
        this.forwarded = forwarded;
    }

    @Override
    public synchronized ConsumerSession openSession(ConsumerFlow flow) {
        ConsumerSession session = flow.openSession();
        if (!(session instanceof EngineSession own)) {
            return session;
        }
        try {
            own.flow().admitRemoteSession();
        } catch (BrokerException refusal) {
            own.close();
            throw refusal;
        }
        RemoteLink link = new RemoteLink(this, gate, own);
        links.add(link);
        return link;
    }

    @Override
    public synchronized void end(ConnectionEnd how) {
        // An unfinished transaction shows which messages the consumer was processing, so no other message is blamed.
        boolean blame = how == ConnectionEnd.LOST && enlisted.isEmpty();
        List.copyOf(enlisted).forEach(EngineDelivery::fail);
        if (how != ConnectionEnd.CLOSED) {
            links.forEach(link -> link.doubtOpen(blame));
        }
        List.copyOf(links).forEach(RemoteLink::close);
    }

    boolean mayHaveReachedClient(EngineDelivery delivery) {
        return forwarded.test(delivery.token());
    }

    /** The deliveries accepted in unfinished transactions. */
    Set<EngineDelivery> enlisted() {
        return enlisted;
    }

    synchronized void forget(RemoteLink link) {
        links.remove(link);
    }
}
