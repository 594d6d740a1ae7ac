package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.consumer.DeliveryHandler;
import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.consumer.Receiver;
import io.reprise.broker.model.consumer.RemoteReceiver;
import io.reprise.broker.model.consumer.Settler;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.publish.PendingOutcome;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The receiver of one {@link RemoteLink}. */
final class LinkReceiver implements RemoteReceiver {
    private final EngineConnection connection;
    private final Receiver receiver;

    /** Null for a live subscription, whose messages are never redelivered. */
    private final @Nullable RemoteLink link;

    LinkReceiver(
            EngineConnection connection,
            ProbeGate gate,
            Settler vpn,
            Flow flow,
            Executor executor,
            DeliveryHandler handler) {
        DeliverySession session = flow.openSession();
        this.connection = connection;
        this.link = session instanceof EngineSession own ? new RemoteLink(connection, gate, own) : null;
        this.receiver = Receiver.of(vpn, flow, link == null ? session : link, executor, new DeliveryHandler() {
            @Override
            public void onDelivery(Delivery delivery) {
                if (link == null) {
                    session.present(delivery);
                }
                handler.onDelivery(delivery);
            }

            @Override
            public void onDrained(int unusedCredit) {
                onLink(own -> own.draining(false));
                handler.onDrained(unusedCredit);
            }

            @Override
            public void onEnd(FlowEnd end) {
                handler.onEnd(end);
            }

            @Override
            public void onIdle() {
                handler.onIdle();
            }

            @Override
            public void onError(RuntimeException cause) {
                handler.onError(cause);
            }
        });
    }

    @Override
    public int credit() {
        return receiver.credit();
    }

    @Override
    public void addCredit(int messages) {
        receiver.addCredit(messages);
    }

    @Override
    public void requestOne() {
        receiver.requestOne();
    }

    @Override
    public int revokeCredit() {
        return receiver.revokeCredit();
    }

    @Override
    public void drain() {
        onLink(own -> own.draining(true));
        receiver.drain();
    }

    @Override
    public boolean present(long token) {
        return receiver.present(token);
    }

    @Override
    public PendingOutcome settle(long token, Outcome outcome) {
        if (link != null && outcome == Outcome.RELEASE && credit() > 0) {
            link.releaseWithBackoff(token);
            return PendingOutcome.done();
        }
        return link == null ? PendingOutcome.done() : receiver.settle(token, outcome);
    }

    @Override
    public @Nullable Delivery enlist(long token) {
        return link == null ? null : link.enlist(token);
    }

    @Override
    public void withhold(long token) {
        onLink(own -> own.withhold(token));
    }

    @Override
    public void exempt(long token) {
        onLink(own -> own.exempt(token));
    }

    @Override
    public void close() {
        receiver.close();
        connection.forget(this);
    }

    void onLink(Consumer<RemoteLink> action) {
        if (link != null) {
            action.accept(link);
        }
    }
}
