package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.model.consumer.DeliveryHandler;
import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.consumer.RemoteReceiver;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.message.MalformedWireException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serves a {@link LinkedReceiver} from a receiver of the engine. That receiver gets one credit at a time, and only on its own executor,
 * so that each delivery belongs to a known generation.
 */
final class HostedReceiver extends HostedConsumer implements DeliveryHandler {
    private final HostedConnection connection;
    private final RemoteReceiver receiver;
    private long creditGeneration;
    private boolean drainStarted;

    HostedReceiver(HostedFlow flow, long id, Map<Long, HostedConsumer> byHandle, HostedConnection connection) {
        super(flow, id, byHandle);
        this.connection = connection;
        receiver = connection.engine().attach(flow.flow(), this);
    }

    @Override
    void resume() {
        connection.tasks().execute(this::passCredit);
    }

    @Override
    void pause() {
        receiver.revokeCredit();
    }

    private synchronized void passCredit() {
        if (!maySend()) {
            return;
        }
        creditGeneration = generation();
        if (receiver.credit() == 0) {
            receiver.addCredit(1);
        }
        if (isDraining() && !drainStarted) {
            drainStarted = true;
            receiver.drain();
        }
    }

    @Override
    public void onDelivery(Delivery delivery) {
        send(delivery, creditGeneration);
        passCredit();
    }

    @Override
    public synchronized void onDrained(int unusedCredit) {
        drainStarted = false;
        if (unusedCredit > 0 && isDraining() && creditGeneration == generation()) {
            lapse();
            report(Notice.DRAINED, creditGeneration);
        } else {
            resume();
        }
    }

    @Override
    public void onIdle() {
        report(Notice.IDLE, creditGeneration);
    }

    @Override
    public void onError(RuntimeException cause) {
        reportFailure(cause, creditGeneration);
    }

    @Override
    public void onEnd(FlowEnd end) {
        flow.reportEnd(end);
    }

    @Override
    void apply(Command command, Delivery delivery) {
        long handle = delivery.token();
        switch (command) {
            case RELEASE -> receiver.settle(handle, Outcome.RELEASE);
            case WITHHOLD -> receiver.withhold(handle);
            case EXEMPT -> receiver.exempt(handle);
            case ENLIST -> {
                receiver.enlist(handle);
                connection.enlisted().put(handle, this);
            }
            default -> throw new MalformedWireException(command + " does not apply to a remote receiver");
        }
    }

    @Override
    synchronized @Nullable Delivery remove(long handle) {
        connection.enlisted().remove(handle);
        return super.remove(handle);
    }

    @Override
    synchronized void close() {
        stopSending();
        receiver.close();
        unsettled().stream()
                .map(Delivery::token)
                .filter(handle -> !connection.enlisted().containsKey(handle))
                .forEach(this::remove);
    }
}
