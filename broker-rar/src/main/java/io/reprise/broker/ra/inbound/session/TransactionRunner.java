package io.reprise.broker.ra.inbound.session;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.DeliveryEnding;
import io.reprise.broker.model.spi.consumer.ExplainableDelivery;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.ra.inbound.outcome.BeanFailures;
import io.reprise.broker.ra.inbound.outcome.DeliveryAttempt;
import io.reprise.broker.ra.inbound.outcome.DeliveryOutcome;
import io.reprise.broker.ra.inbound.settlement.CommitWait;
import io.reprise.broker.ra.inbound.settlement.Settlement;
import jakarta.resource.spi.UnavailableException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs one session's transactions: it converts the deliveries, passes them to the {@link BeanEndpoint} and settles them. Not thread-safe.
 *
 * @param partners lists the beans that can share a transaction with this one in a recovery, including itself
 */
public record TransactionRunner(
        CreditReceiver receiver,
        BeanEndpoint endpoint,
        Settlement settlement,
        BatchLimit limit,
        BoundBean bean,
        Supplier<List<BoundBean>> partners) {
    private static final Logger LOG = SafeLogger.of(TransactionRunner.class);

    /** Receives the outcome of each delivery, on the delivery thread. */
    public interface OutcomeListener {
        void onOutcome(Delivery delivery, DeliveryOutcome outcome);

        /** Called before a failed transaction is settled. Returns whether the cause fails or rejects a message. */
        default Outcome onFailure(Delivery first, Throwable cause) {
            return Outcome.FAIL;
        }

        /** Whether the bean has {@code outageExceptions}. */
        default boolean namesOutages() {
            return false;
        }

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
    DeliveryOutcome run(Delivery delivery) {
        if (holdsBack(delivery)) {
            return DeliveryOutcome.REFUSED;
        }
        try {
            return runTransaction(delivery);
        } finally {
            settlement.commitWait().ifPresent(wait -> wait.transactionEnded(delivery));
        }
    }

    private DeliveryOutcome runTransaction(Delivery delivery) {
        settlement.begin(delivery);
        DeliveryBatch batch = new DeliveryBatch(this, delivery);
        DeliveryAttempt attempt;
        try (batch) {
            attempt = endpoint.deliver(batch.convertCurrent(), batch, settlement::voteRollback);
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "message " + delivery.msgId() + " could not be handed to the bean", e);
            attempt = DeliveryAttempt.threw(e);
        }
        DeliveryOutcome outcome = settle(batch, attempt);
        batch.report(outcome);
        bean.calls().noteCreation(attempt);
        return outcome;
    }

    boolean awaitsCommit() {
        return settlement.commitWait().filter(CommitWait::isWaiting).isPresent();
    }

    private boolean holdsBack(Delivery first) {
        CommitWait wait = settlement.commitWait().orElse(null);
        if (wait == null || releaseOnFailure(first, wait::admits)) {
            return false;
        }
        wait.giveBack(first, () -> release(first));
        return true;
    }

    /** Returns false, and releases the delivery, if it must not join the running batch. */
    boolean admitsToBatch(Delivery next) {
        CommitWait wait = settlement.commitWait().orElse(null);
        if (wait == null || releaseOnFailure(next, wait::admitsToBatch)) {
            return true;
        }
        release(next);
        return false;
    }

    /** The check fails if the transaction log cannot be read. */
    private boolean releaseOnFailure(Delivery delivery, Predicate<Delivery> check) {
        try {
            return check.test(delivery);
        } catch (RuntimeException | Error e) {
            release(delivery);
            throw e;
        }
    }

    private void release(Delivery delivery) {
        receiver.settle(delivery.token(), Outcome.RELEASE);
    }

    /** Records the cause of a failure first, because the entry that counts the attempt may also dead-letter the message. */
    private DeliveryOutcome settle(DeliveryBatch batch, DeliveryAttempt attempt) {
        List<Delivery> deliveries = batch.deliveries();
        Delivery first = deliveries.get(0);
        Throwable cause = settlement.causeOf(attempt);
        DeliveryFailure failure = cause == null ? null : BeanFailures.describe(cause);
        endpoint.endSpan(failure);
        if (failure != null && !attempt.wasRefused()) {
            DeliveryFailure recorded = deliveries.size() == 1 ? failure : BeanFailures.forBatch(failure);
            deliveries.forEach(each -> each.recordFailure(recorded));
        }
        Outcome wanted = Outcome.FAIL;
        if (failure != null && batch.isRedoBatch()) {
            // The single attempts will show which bean has an outage, if any has.
            LOG.log(
                    Level.WARNING,
                    "A recovery's batch of " + deliveries.size() + " messages, from message " + first.msgId()
                            + ", failed with " + failure.kind() + ". They are redone singly");
        } else if (cause != null && !attempt.wasRefused()) {
            wanted = bean.outcomes().onFailure(first, cause);
        }
        // A failed batch is retried singly, which shows the message to reject.
        boolean rejects = wanted == Outcome.REJECT && deliveries.size() == 1;
        if (rejects && first instanceof ExplainableDelivery explainable) {
            // The rejection must last, also if a rollback settles the delivery or the dead message queue refuses it.
            explainable.recordEnding(DeliveryEnding.REJECTED);
        }
        DeliveryOutcome outcome = settlement.end(first, rejects ? attempt.asRejection() : attempt);
        if (outcome == DeliveryOutcome.FAILED || outcome == DeliveryOutcome.REJECTED) {
            bean.calls().failed(first, failure);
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
}
