package io.reprise.broker.ra.jms.session;

import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.consumer.ConsumerHandler;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import jakarta.jms.JMSException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Passes messages to a consumer's listener, one for each request of the client library. Thread-safe. */
public final class ListenerDelivery implements ConsumerHandler {
    /** Receives the failures that cannot be thrown to a listener. */
    public interface Failures {
        /** The broker ended the consumer. */
        void ended(ConsumerLink link, JMSException why);

        /** A message could not be read; it will be tried again. */
        void failed(BrokerException why);
    }

    private final ConsumerLink link;
    private final Consumer<ClientDelivery> dispatch;
    private final Failures failures;
    private final CreditReceiver receiver;
    private boolean wanted;

    /** A message that was taken before a rollback must not overtake the messages that the rollback returns. */
    private boolean retake;

    ListenerDelivery(
            ConsumerLink link,
            Function<ConsumerHandler, CreditReceiver> opener,
            Consumer<ClientDelivery> dispatch,
            Failures failures) {
        this.link = link;
        this.dispatch = dispatch;
        this.failures = failures;
        this.receiver = opener.apply(this);
    }

    /** The client takes one message. */
    void request() {
        synchronized (this) {
            wanted = true;
        }
        resume();
    }

    /** Until the next request the client takes none, as during a rollback. */
    synchronized void pause() {
        retake |= wanted;
        wanted = false;
        receiver.revokeCredit();
    }

    @Override
    public void onDelivery(Delivery delivery) {
        ClientDelivery next = buffer(delivery);
        if (next == null) {
            receiver.settle(delivery.token(), Outcome.RELEASE);
            resume();
        } else {
            dispatch.accept(next);
        }
    }

    /** A listener that is running finishes first: the end is then reported at its next request. */
    @Override
    public void onEnd(FlowEnd end) {
        resume();
    }

    @Override
    public void onIdle() {}

    @Override
    public void onError(RuntimeException cause) {
        failures.failed(
                cause instanceof BrokerException known
                        ? known
                        : new BrokerException(ErrorCode.INTERNAL_ERROR, cause.toString(), cause));
    }

    private void resume() {
        try {
            if (isWanted()) {
                link.requireAlive();
                receiver.requestOne();
            }
        } catch (JMSException e) {
            failures.ended(link, e);
        }
    }

    private synchronized boolean isWanted() {
        return wanted && link.info().isListener() && !link.isClosing() && !link.hasBuffered();
    }

    private synchronized @Nullable ClientDelivery buffer(Delivery delivery) {
        if (retake || !isWanted()) {
            retake = false;
            return null;
        }
        ClientDelivery next = link.buffered(() -> receiver.present(delivery.token()) ? delivery : null);
        wanted = next == null;
        return next;
    }
}
