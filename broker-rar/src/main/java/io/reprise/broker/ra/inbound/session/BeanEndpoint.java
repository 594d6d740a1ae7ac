package io.reprise.broker.ra.inbound.session;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.environment.ServerTransactions;
import io.reprise.broker.ra.inbound.outcome.BeanFailures;
import io.reprise.broker.ra.inbound.outcome.DeliveryAttempt;
import io.reprise.broker.ra.inbound.outcome.RollbackCause;
import io.reprise.broker.ra.jms.ExceptionChains;
import io.reprise.broker.ra.trace.Tracing;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.transaction.RollbackException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.time.Duration;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * Wraps one session's {@link MessageEndpoint} and runs the delivery protocol: {@code beforeDelivery}, the listener for
 * each message of the transaction, and {@code afterDelivery}, all on the same thread [JCA 2.1 §13.5.6, WILDFLY.md 1].
 * Used by one thread at a time.
 */
final class BeanEndpoint {
    private static final Logger LOG = SafeLogger.of(BeanEndpoint.class);
    private static final Method ON_MESSAGE = onMessage();

    private final MessageEndpointFactory factory;
    private final ServerTransactions transactions;
    private final Duration transactionTimeout;
    private final @Nullable XAResource resource;
    private @Nullable MessageEndpoint endpoint;
    private Tracing.@Nullable Operation span;

    /** The messages of one transaction. */
    interface Messages {
        /** Called right before the listener, when everything else is ready. Returns false if the message must not be delivered. */
        boolean presentFirst();

        /** Returns the delivery of the latest message. */
        Delivery current();

        /** Returns the bean that gets that message. */
        BoundBean bean();

        /** Returns the listener for that message, given the one that began the transaction. */
        MessageListener listener(MessageListener own) throws UnavailableException;

        /** Whether the transaction has room for another message. */
        boolean hasRoom();

        /** Returns null if no message is available. */
        @Nullable
        Message next();
    }

    /** @param resource enlisted in each delivery's transaction; null if deliveries have none */
    BeanEndpoint(
            MessageEndpointFactory factory,
            ServerTransactions transactions,
            Duration transactionTimeout,
            @Nullable XAResource resource) {
        this.factory = factory;
        this.transactions = transactions;
        this.transactionTimeout = transactionTimeout;
        this.resource = resource == null ? null : transactions.recoverable(resource);
    }

    /** Returns whether the container begins a transaction for a delivery to this bean. */
    static boolean isTransacted(MessageEndpointFactory factory) throws NoSuchMethodException {
        return factory.isDeliveryTransacted(ON_MESSAGE);
    }

    /** Creates the message endpoint if there is none. Called before a message is requested. */
    void open() throws UnavailableException {
        if (endpoint == null) {
            endpoint = factory.createEndpoint(resource);
        }
    }

    /**
     * Delivers the messages of one transaction. Afterwards no transaction, class loader or interrupt of the delivery is
     * left on the thread. The last message's span stays open for {@link #endSpan}, so that it covers the commit.
     *
     * @param voteRollback called if the delivery fails, before the transaction ends
     */
    DeliveryAttempt deliver(Message first, Messages messages, Runnable voteRollback) {
        MessageEndpoint target = endpoint;
        if (target == null) {
            return DeliveryAttempt.refused(new UnavailableException("no endpoint"));
        }
        Thread thread = Thread.currentThread();
        ClassLoader originalLoader = thread.getContextClassLoader();
        try {
            return deliver(target, first, messages, voteRollback);
        } finally {
            transactions.clearThread();
            thread.setContextClassLoader(originalLoader);
            clearInterrupt();
        }
    }

    /** Ends the open span, if there is one. */
    void endSpan(@Nullable DeliveryFailure failure) {
        Tracing.Operation open = span;
        span = null;
        if (open == null) {
            return;
        }
        if (failure != null) {
            String type = failure.exceptionClass();
            open.fail(type.equals(RollbackCause.EXCEPTION_CLASS) ? "rollback" : type, failure.message());
        }
        open.end();
    }

    /** Releases the message endpoint. Must not be called during a delivery [WILDFLY.md 14]. */
    void close() {
        MessageEndpoint current = endpoint;
        endpoint = null;
        if (current != null) {
            release(current);
        }
    }

    static void release(MessageEndpoint unused) {
        try {
            unused.release();
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "an endpoint could not be released", e);
        }
    }

    private DeliveryAttempt deliver(MessageEndpoint target, Message first, Messages messages, Runnable voteRollback) {
        Throwable refusal = beforeDelivery(target);
        if (refusal != null) {
            voteRollback.run();
            transactions.markRollbackOnly();
            afterDelivery(target);
            close();
            return DeliveryAttempt.refused(refusal);
        }
        DeliveryAttempt attempt = explainRollback(callBean((MessageListener) target, first, messages));
        if (attempt.failure() != null) {
            voteRollback.run();
            transactions.markRollbackOnly();
        }
        Throwable commitFailure = afterDelivery(target);
        if (commitFailure == null) {
            return attempt;
        }
        close();
        return attempt.cause() == null ? attempt.withCause(commitFailure) : attempt;
    }

    /** Reads the transaction's status before it ends, because the container reports no reason for these rollbacks [WILDFLY.md 3]. */
    private DeliveryAttempt explainRollback(DeliveryAttempt attempt) {
        if (transactions.isRolledBack()) {
            return attempt.withCause(RollbackCause.timedOut(new StackTraceElement[0], attempt.failure()));
        }
        return attempt.failure() == null && transactions.isMarkedForRollback()
                ? attempt.withCause(RollbackCause.marked(transactions))
                : attempt;
    }

    private @Nullable Throwable beforeDelivery(MessageEndpoint target) {
        try {
            if (!transactionTimeout.isZero()) {
                transactions.setTimeout(transactionTimeout);
            }
            target.beforeDelivery(ON_MESSAGE);
            return null;
        } catch (Exception | Error e) {
            return e;
        } finally {
            if (!transactionTimeout.isZero()) {
                transactions.resetTimeout();
            }
        }
    }

    /**
     * Catches any Throwable, because an undeploying container throws without marking the transaction for rollback, and
     * would then commit it [WILDFLY.md 2].
     */
    private DeliveryAttempt callBean(MessageListener listener, Message first, Messages messages) {
        Message message;
        try {
            message = messages.presentFirst() ? first : null;
        } catch (BrokerException e) {
            return DeliveryAttempt.refused(e);
        }
        if (message == null) {
            return DeliveryAttempt.refused(new UnavailableException("the delivery was revoked or is stopping"));
        }
        try {
            while (message != null) {
                if (Tracing.SERVER != null) {
                    endSpan(null);
                    span = Tracing.SERVER.process(
                            messages.current().message(),
                            messages.bean().factory().getEndpointClass(),
                            messages.bean().calls().endpointName());
                }
                messages.listener(listener).onMessage(message);
                message = messages.hasRoom()
                                && transactions.isActive()
                                && !Thread.currentThread().isInterrupted()
                        ? messages.next()
                        : null;
            }
            return DeliveryAttempt.returned();
        } catch (Throwable e) {
            return ContainerRefusals.isRefusal(e, factory.getEndpointClass())
                    ? DeliveryAttempt.refused(e)
                    : DeliveryAttempt.threw(e);
        }
    }

    /** Returns what the container threw, after which the endpoint cannot be reused. This is not the transaction's outcome. */
    private static @Nullable Throwable afterDelivery(MessageEndpoint target) {
        try {
            target.afterDelivery();
            return null;
        } catch (Exception | Error e) {
            // A rollback is logged as the failure of its delivery.
            boolean rolledBack = ExceptionChains.of(e).stream().anyMatch(RollbackException.class::isInstance);
            LOG.log(
                    rolledBack ? Level.DEBUG : Level.WARNING,
                    "the container reported an error at the end of a delivery's transaction: "
                            + BeanFailures.describe(e).summary());
            return e;
        }
    }

    /** An application's interrupt must not reach the next delivery on this thread. */
    private static void clearInterrupt() {
        if (Thread.interrupted()) {
            LOG.log(Level.DEBUG, "a delivery left its thread interrupted");
        }
    }

    private static Method onMessage() {
        try {
            return MessageListener.class.getMethod("onMessage", Message.class);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }
}
