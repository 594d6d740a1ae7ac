package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.consumer.DeliveryHandler;
import io.reprise.broker.model.consumer.RemoteConnection;
import io.reprise.broker.model.consumer.RemoteReceiver;
import io.reprise.broker.model.consumer.Settler;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

/** The links of one remote connection. Its monitor guards them; it is taken before a {@link DispatchMonitor}, and never held across I/O. */
public final class EngineConnection implements RemoteConnection {
    private final Settler vpn;
    private final Executor executor;
    private final ProbeGate gate = new ProbeGate(this);
    private final List<LinkReceiver> receivers = new ArrayList<>();
    private final Set<EngineDelivery> enlisted = new LinkedHashSet<>();
    private boolean closed;

    public EngineConnection(Settler vpn, Executor executor) {
        this.vpn = vpn;
        this.executor = executor;
    }

    @Override
    public synchronized RemoteReceiver attach(Flow flow, DeliveryHandler handler) {
        if (closed) {
            throw new BrokerException(ErrorCode.NOT_ALLOWED, "Cannot attach a consumer to a closed connection");
        }
        LinkReceiver receiver = new LinkReceiver(this, gate, vpn, flow, executor, handler);
        receivers.add(receiver);
        return receiver;
    }

    /** An unfinished transaction shows which messages the consumer was working on, so no other is blamed. */
    @Override
    public synchronized void lost() {
        end(enlisted.isEmpty());
    }

    @Override
    public synchronized void abort() {
        end(false);
    }

    private void end(boolean blame) {
        failEnlisted();
        receivers.forEach(receiver -> receiver.onLink(link -> link.doubtOpen(blame)));
        close();
    }

    @Override
    public synchronized void close() {
        closed = true;
        failEnlisted();
        List.copyOf(receivers).forEach(LinkReceiver::close);
    }

    private void failEnlisted() {
        List.copyOf(enlisted).forEach(EngineDelivery::release);
    }

    /** The deliveries accepted in unfinished transactions. */
    Set<EngineDelivery> enlisted() {
        return enlisted;
    }

    synchronized void forget(LinkReceiver receiver) {
        receivers.remove(receiver);
    }
}
