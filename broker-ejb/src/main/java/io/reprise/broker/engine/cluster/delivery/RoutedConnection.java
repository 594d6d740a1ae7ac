package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.deliver.EngineConnection;
import io.reprise.broker.model.consumer.DeliveryHandler;
import io.reprise.broker.model.consumer.RemoteConnection;
import io.reprise.broker.model.consumer.RemoteReceiver;
import io.reprise.broker.model.consumer.Settler;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.delivery.ForwardingFlow;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** A remote connection whose receivers run where their flows are bound: in this node's engine, or at the other end of a link. */
public final class RoutedConnection implements RemoteConnection {
    private final Settler vpn;
    private final Executor executor;
    private final RemoteConnection local;
    private final Map<LinkedOwner, Long> idAtOwner = new HashMap<>(2);
    private final Set<LinkedReceiver> receivers = ConcurrentHashMap.newKeySet();
    private boolean closed;

    /** @param vpn the routed VPN, which stores the acknowledgements */
    public RoutedConnection(Settler vpn, Executor executor) {
        this.vpn = vpn;
        this.executor = executor;
        local = new EngineConnection(vpn, executor);
    }

    @Override
    public synchronized RemoteReceiver attach(Flow flow, DeliveryHandler handler) {
        if (closed || !(ForwardingFlow.unwrap(flow) instanceof LinkedFlow linked)) {
            return local.attach(flow, handler);
        }
        linked.requireOpen();
        LinkedReceiver receiver = new LinkedReceiver(this, linked, executor, handler);
        receivers.add(receiver);
        linked.owner.send(Command.ATTACH
                .to(linked.id)
                .writeVarLong(receiver.id)
                .writeVarLong(idAtOwner.computeIfAbsent(linked.owner, LinkedOwner::nextId)));
        linked.add(receiver);
        return receiver;
    }

    Settler vpn() {
        return vpn;
    }

    void forget(LinkedReceiver receiver) {
        receivers.remove(receiver);
    }

    @Override
    public void lost() {
        end(ConnectionEnd.LOST);
    }

    @Override
    public void abort() {
        end(ConnectionEnd.ABORTED);
    }

    @Override
    public void close() {
        end(ConnectionEnd.CLOSED);
    }

    private synchronized void end(ConnectionEnd how) {
        closed = true;
        how.apply(local);
        // First, so that messages which never left this node are not doubted.
        receivers.forEach(LinkedReceiver::revokeCredit);
        idAtOwner.forEach((owner, id) -> owner.send(Codecs.CONNECTION_END.write(Command.END_CONNECTION.to(id), how)));
        idAtOwner.clear();
        receivers.forEach(LinkedReceiver::close);
    }
}
