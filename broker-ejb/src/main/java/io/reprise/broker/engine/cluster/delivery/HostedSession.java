package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.message.MalformedWireException;
import java.util.Map;

/** Serves a {@link LinkedSession} from a session of the engine. */
final class HostedSession extends HostedConsumer {
    private final DeliverySession session;

    HostedSession(HostedFlow flow, long id, Map<Long, HostedConsumer> byHandle) {
        super(flow, id, byHandle);
        session = flow.flow().openSession();
        session.whenClosed(flow::reportIfEnded);
    }

    @Override
    void resume() {
        flow.reads().execute(this::sendAvailable);
    }

    @Override
    void pause() {
        session.cancelWait();
    }

    private void sendAvailable() {
        long generation;
        boolean drain;
        do {
            synchronized (this) {
                if (!maySend()) {
                    if (hasCredit() && isDraining()) {
                        drained(); // the window is full, and the consumer polls again
                    }
                    return;
                }
                generation = generation();
                drain = isDraining();
            }
        } while (sendNext(generation, drain));
    }

    private boolean sendNext(long generation, boolean drain) {
        Delivery next;
        try {
            next = session.takeNow(() -> generation != generation());
        } catch (RuntimeException e) {
            ifCurrent(generation, () -> {
                lapse();
                reportFailure(e, generation);
            });
            return false;
        }
        if (next != null) {
            send(next, generation);
        } else if (flow.flow().end().isPresent()) {
            flow.reportIfEnded();
        } else if (drain) {
            ifCurrent(generation, this::drained);
        } else {
            ifCurrent(generation, () -> session.whenAvailable(this::available));
        }
        return next != null;
    }

    private void drained() {
        lapse();
        report(Notice.DRAINED, generation());
    }

    /** The engine wakes one session per message, so an unused wake-up is passed on. */
    private synchronized void available() {
        if (maySend()) {
            resume();
        } else {
            pause();
        }
    }

    private synchronized void ifCurrent(long generation, Runnable action) {
        if (generation == generation()) {
            action.run();
        }
    }

    /** Waits for the delivery's mark. */
    boolean present(long handle, boolean batch) {
        Delivery delivery = find(handle);
        return delivery != null && (batch ? session.beginBatch(delivery) : session.present(delivery));
    }

    void joinBatch(long handle, long previousHandle) {
        if (find(handle) instanceof EngineDelivery next && find(previousHandle) instanceof EngineDelivery previous) {
            next.joinBatch(previous);
        }
    }

    @Override
    void apply(Command command, Delivery delivery) {
        switch (command) {
            case PRESENT -> session.present(delivery);
            case BEGIN_BATCH -> session.beginBatch(delivery);
            case RELEASE -> session.giveBack(delivery);
            default -> throw new MalformedWireException(command + " does not apply to a session");
        }
    }

    /** One of the messages may have halted the other node before its presentation was reported. */
    synchronized void suspectUnsettled() {
        unsettled().forEach(delivery -> ((EngineDelivery) delivery).markSuspect());
    }

    @Override
    synchronized void close() {
        stopSending();
        session.close();
        unsettled().forEach(delivery -> remove(delivery.token()));
    }
}
