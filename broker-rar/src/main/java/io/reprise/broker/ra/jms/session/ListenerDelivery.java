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
        /** Reports that the broker ended the consumer. */
        void ended(ConsumerLink link, JMSException why);

        /** Reports that a message could not be read. The read will be retried. */
        void failed(BrokerException why);
    }

    private final ConsumerLink link;
    private final Consumer<ClientDelivery> dispatch;
    private final Failures failures;
    private final CreditReceiver receiver;
    private boolean wanted;

    /**
     * Set if a request was pending when delivery paused. The next message is returned and fetched again, so that it
     * cannot overtake the messages that a rollback returns.
     */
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

    /** Requests one message for the listener. */
    void request() {
        synchronized (this) {
            wanted = true;
        }
        resume();
    }

    /** Stops delivery until the next request, for example during a rollback. */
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

    /**
     * Reports the end of the flow. If the listener is running, it finishes first, and the end is reported at its next
     * request.
     */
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
