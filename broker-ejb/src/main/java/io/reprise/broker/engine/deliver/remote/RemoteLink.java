package io.reprise.broker.engine.deliver.remote;

import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.EngineSession;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.live.Expiry;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.Receive;
import io.reprise.broker.model.spi.consumer.RemoteSession;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One consumer of an AMQP or MQTT connection: it sends only what the {@link ProbeGate} admits, and tracks the unsettled
 * deliveries. Guarded by the {@link EngineConnection}, which is not held while a message is read.
 */
final class RemoteLink implements RemoteSession {
    private final EngineConnection connection;
    private final ProbeGate gate;
    private final EngineSession session;

    private final Set<EngineDelivery> open = new LinkedHashSet<>();
    private @Nullable Runnable wakeUp;
    private volatile boolean draining;
    private volatile boolean drainsEmpty;

    RemoteLink(EngineConnection connection, ProbeGate gate, EngineSession session) {
        this.connection = connection;
        this.gate = gate;
        this.session = session;
        session.markRemote(connection);
    }

    @Override
    public @Nullable Delivery take(Duration timeout) {
        return takeNow(Receive.poll());
    }

    @Override
    public boolean requestReadAhead() {
        return false;
    }

    /** Records nothing: a remote consumer counts as having the message from the moment it is taken. */
    @Override
    public boolean present(Delivery taken) {
        return !Expiry.hasPassed(
                taken.expirationMillis(), session.context().clock().millis());
    }

    @Override
    public List<Delivery> presentAll(List<Delivery> taken) {
        return taken.stream().filter(this::present).toList();
    }

    @Override
    public boolean beginBatch(Delivery taken) {
        return true;
    }

    @Override
    public @Nullable Delivery extendBatch(Delivery previous) {
        return null;
    }

    @Override
    public boolean joinBatch(Delivery taken, Delivery previous) {
        return false;
    }

    /** A message that has to wait is put back, so that it keeps its position and other consumers can take it. */
    @Override
    public @Nullable Delivery takeNow(Receive receive) {
        while (true) {
            EngineDelivery next = session.takeNow(receive);
            synchronized (connection) {
                if (next == null) {
                    gate.withdraw(this);
                    return null;
                }
                if (!gate.admits(this, next)) {
                    session.cancelWait();
                    next.release();
                    return null;
                }
                if (session.send(next, () -> answered(next))) {
                    open.add(next);
                    gate.sent(this, next);
                    drainsEmpty = false;
                    return new SentDelivery(next, next.detachContent());
                }
                next.release();
            }
        }
    }

    @Override
    public void whenAvailable(Runnable callback) {
        synchronized (connection) {
            if (gate.blocks(this)) {
                wakeUp = callback;
            } else if (gate.isCandidate(this)) {
                session.execute(callback);
            } else {
                session.whenAvailable(callback);
            }
        }
    }

    void wake() {
        session.execute(wakeUp);
        wakeUp = null;
    }

    @Override
    public void cancelWait() {
        synchronized (connection) {
            gate.withdraw(this);
        }
        session.cancelWait();
    }

    @Override
    public void releasePrefetched() {
        session.releasePrefetched();
    }

    @Override
    public void whenClosed(Runnable callback) {
        session.whenClosed(callback);
    }

    /** Whether the client is draining its credit, and no message has been found for it. */
    boolean drainsEmpty() {
        return drainsEmpty;
    }

    @Override
    public void request(int credit, Receive receive) {
        boolean drain = receive.isPoll();
        // A drain must not report an empty endpoint because it was not its turn.
        session.takesTurns(credit > 0 && !drain);
        if (drain != draining) {
            draining = drain;
            drainsEmpty = drain;
        }
    }

    @Override
    public boolean isFetching(boolean drain) {
        return false;
    }

    @Override
    public @Nullable Delivery find(long token) {
        return session.find(token);
    }

    /** The next message is admitted only after the action, so that it cannot overtake one that is being returned. */
    @Override
    public void apply(Delivery delivery, DeliveryAction action) {
        synchronized (connection) {
            EngineDelivery own = session.find(delivery.token());
            if (own == null) {
                return;
            }
            switch (action) {
                case ENLIST -> enlist(own);
                case EXEMPT -> answered(own);
                default -> {
                    session.apply(own, action);
                    if (action.settles()) {
                        answered(own);
                    }
                }
            }
        }
    }

    private void enlist(EngineDelivery delivery) {
        if (open.contains(delivery)) {
            answered(delivery);
            delivery.enlist();
            connection.enlisted().add(delivery);
            session.flow().addEnlisted(1);
            session.forwardSignal();
        }
    }

    private void answered(EngineDelivery delivery) {
        synchronized (connection) {
            if (connection.enlisted().remove(delivery)) {
                session.flow().addEnlisted(-1);
            }
            if (open.remove(delivery)) {
                gate.answered(delivery);
            }
        }
    }

    /**
     * Returns the unsettled deliveries to the endpoint after a lost connection. The loss is attributed to the oldest
     * (a <em>strike</em>), unless the broker itself ended the flow. A delivery that cannot have
     * reached the client is left for {@link #close} to release.
     */
    void doubtOpen(boolean blame) {
        boolean strike = blame && session.flow().end().isEmpty();
        for (EngineDelivery delivery :
                open.stream().filter(connection::mayHaveReachedClient).toList()) {
            delivery.returnDoubted(strike, gate.isProbe(delivery));
            answered(delivery);
            strike = false;
        }
    }

    @Override
    public void close() {
        synchronized (connection) {
            if (session.flow().end().isPresent()) {
                doubtOpen(false);
            }
            session.close(delivery -> {
                if (delivery.isPresented() && !connection.enlisted().contains(delivery)) {
                    delivery.release();
                }
            });
            List.copyOf(open).forEach(this::answered);
            gate.withdraw(this);
            connection.forget(this);
        }
    }
}
