package io.reprise.broker.ra.jms.session;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.consumer.ConsumerHandler;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.ra.jms.message.LargeBodies;
import jakarta.jms.JMSException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Passes messages to a consumer's listener, one for each request of the client library. Thread-safe. */
public final class ListenerDelivery implements ConsumerHandler {
    /** Receives the failures that cannot be thrown to a listener. */
    public interface FailureListener {
        void onConsumerEnded(ConsumerLink link, JMSException cause);

        /** Reports that a message could not be read. The read will be retried. */
        void onReadFailure(BrokerException cause);
    }

    private final ConsumerLink link;
    private final Consumer<ClientDelivery> dispatch;
    private final FailureListener failures;
    private final CreditReceiver receiver;
    private boolean requested;

    /**
     * Set if a request was pending when delivery paused. The next message is returned and fetched again, so that it
     * cannot overtake the messages that a rollback returns.
     */
    private boolean refetch;

    ListenerDelivery(
            ConsumerLink link,
            Function<ConsumerHandler, CreditReceiver> opener,
            Consumer<ClientDelivery> dispatch,
            FailureListener failures) {
        this.link = link;
        this.dispatch = dispatch;
        this.failures = failures;
        this.receiver = opener.apply(this);
    }

    void request() {
        synchronized (this) {
            requested = true;
        }
        resume();
    }

    /** Stops delivery until the next request, for example during a rollback. */
    synchronized void pause() {
        refetch |= requested;
        requested = false;
        receiver.revokeCredit();
    }

    @Override
    public void onDelivery(Delivery delivery) {
        keepBody(delivery);
        ClientDelivery next = buffer(delivery);
        if (next == null) {
            receiver.settle(delivery.token(), Outcome.RELEASE);
            resume();
        } else {
            dispatch.accept(next);
        }
    }

    /** After an exception the receiver fails the delivery, which counts only if it was presented. */
    private void keepBody(Delivery delivery) {
        try {
            LargeBodies.keep(delivery.message());
        } catch (BrokerException e) {
            if (e.code() == ErrorCode.CORRUPT_BODY) {
                receiver.present(delivery.token());
            }
            throw e;
        }
    }

    /** Reports the end of the flow. If the listener is running, the end is reported at its next request. */
    @Override
    public void onEnd(FlowEnd end) {
        resume();
    }

    @Override
    public void onIdle() {}

    @Override
    public void onError(RuntimeException cause) {
        failures.onReadFailure(
                cause instanceof BrokerException brokerException
                        ? brokerException
                        : new BrokerException(ErrorCode.INTERNAL_ERROR, cause.toString(), cause));
    }

    private void resume() {
        try {
            if (canDeliver()) {
                link.requireAlive();
                receiver.requestOne();
            }
        } catch (JMSException e) {
            failures.onConsumerEnded(link, e);
        }
    }

    private synchronized boolean canDeliver() {
        return requested && link.info().isListener() && !link.isClosing() && !link.hasBuffered();
    }

    private synchronized @Nullable ClientDelivery buffer(Delivery delivery) {
        if (refetch || !canDeliver()) {
            refetch = false;
            return null;
        }
        ClientDelivery next = link.bufferFrom(() -> receiver.present(delivery.token()) ? delivery : null);
        requested = next == null;
        return next;
    }
}
