package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.ra.jms.ClientMessageContext;
import io.reprise.broker.ra.jms.DeserializationAllowList;
import io.reprise.broker.ra.jms.message.InboundMessages;
import jakarta.jms.Message;
import jakarta.resource.spi.UnavailableException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts one session's deliveries, passes them to the bean and settles them. Not thread-safe. */
record Presenter(
        CreditReceiver receiver,
        BeanEndpoint endpoint,
        Settlement settlement,
        DeserializationAllowList allowList,
        BatchLimit limit,
        BeanCalls calls,
        OutcomeListener outcomes) {
    private static final Logger LOG = SafeLogger.of(Presenter.class);

    /** Receives the outcome of each delivery, on the delivery thread. */
    interface OutcomeListener {
        void onOutcome(Delivery delivery, DeliveryOutcome outcome);

        /**
         * Called before a failed transaction is settled.
         *
         * @param release returns its messages uncounted, unless it was prepared or has a slot
         */
        default void onFailure(Delivery first, Throwable cause, Runnable release) {}

        /** Whether the bean can have failures that are not counted, after which only {@code JMSRedelivered} shows a repeat. */
        default boolean expectsUncountedFailures() {
            return false;
        }
    }

    /** Creates the message endpoint. Must be called before a message is requested. */
    void open() throws UnavailableException {
        endpoint.open();
    }

    /** Runs one transaction, which begins with this delivery. */
    DeliveryOutcome present(Delivery delivery) {
        settlement.begin(delivery);
        List<Delivery> deliveries = new ArrayList<>();
        deliveries.add(delivery);
        DeliveryAttempt attempt;
        calls.begin(delivery);
        try {
            attempt = endpoint.deliver(new Batch(deliveries), settlement::voteRollback);
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "message " + delivery.msgId() + " could not be handed to the bean", e);
            attempt = DeliveryAttempt.threw(e);
        } finally {
            calls.end();
        }
        DeliveryOutcome outcome = settle(deliveries, attempt);
        deliveries.forEach(each -> outcomes.onOutcome(each, outcome));
        return outcome;
    }

    /** Records the cause of a failure first, because the entry that counts the attempt may also dead-letter the message. */
    private DeliveryOutcome settle(List<Delivery> deliveries, DeliveryAttempt attempt) {
        Delivery first = deliveries.get(0);
        Throwable cause = settlement.causeOf(attempt);
        DeliveryFailure failure = cause == null ? null : BeanFailures.describe(cause);
        endpoint.endSpan(failure);
        if (failure != null && !attempt.wasRefused()) {
            DeliveryFailure recorded = deliveries.size() == 1 ? failure : BeanFailures.forBatch(failure);
            deliveries.forEach(each -> each.recordFailure(recorded));
        }
        if (cause != null && !attempt.wasRefused()) {
            outcomes.onFailure(
                    first, cause, () -> deliveries.forEach(each -> receiver.settle(each.token(), Outcome.RELEASE)));
        }
        DeliveryOutcome outcome = settlement.end(first, attempt);
        if (outcome == DeliveryOutcome.FAILED) {
            calls.failed(first, failure);
        }
        return outcome;
    }

    /** Sends any batched acknowledgements, because the session is becoming idle. */
    void idle() {
        settlement.idle();
    }

    void close() {
        settlement.close();
        endpoint.close();
    }

    /** The messages of one transaction. It starts with one delivery, and adds more as the bean consumes them. */
    private final class Batch implements BeanEndpoint.Messages {
        private final List<Delivery> deliveries;
        private final Message first;
        private final long startMillis = limit.clock().millis();
        private long bodyBytes;

        Batch(List<Delivery> deliveries) {
            this.deliveries = deliveries;
            this.first = convert(deliveries.get(0));
        }

        @Override
        public @Nullable Message first() {
            long token = deliveries.get(0).token();
            boolean presented = limit.allowsBatches() ? receiver.beginBatch(token) : receiver.present(token);
            return presented ? first : null;
        }

        @Override
        public Delivery current() {
            return deliveries.get(deliveries.size() - 1);
        }

        @Override
        public boolean hasRoom() {
            return !limit.isReached(deliveries.size(), bodyBytes, startMillis);
        }

        @Override
        public @Nullable Message next() {
            Delivery next;
            try {
                next = receiver.extendBatch(current());
            } catch (BrokerException e) {
                LOG.log(Level.DEBUG, "A batch ends early because the next message cannot be read", e);
                return null;
            }
            if (next == null) {
                return null;
            }
            deliveries.add(next);
            settlement.add(next);
            calls.begin(next);
            return convert(next);
        }

        private Message convert(Delivery delivery) {
            bodyBytes += delivery.message().bodyLength();
            ClientMessageContext context = new ClientMessageContext(allowList);
            return delivery.doubted() && (limit.allowsBatches() || outcomes.expectsUncountedFailures())
                    ? InboundMessages.redelivered(delivery, context)
                    : InboundMessages.of(delivery, context);
        }
    }
}
