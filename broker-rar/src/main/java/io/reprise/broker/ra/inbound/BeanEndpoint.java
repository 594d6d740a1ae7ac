package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.environment.ServerTransactions;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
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
    private static final int MAX_REASONS = 5;

    private final MessageEndpointFactory factory;
    private final ServerTransactions transactions;
    private final Duration transactionTimeout;
    private final @Nullable XAResource resource;
    private @Nullable MessageEndpoint endpoint;

    /** The messages of one transaction. */
    interface Messages {
        /** Called right before the listener, when everything else is ready. Returns null if the message must not be delivered. */
        @Nullable
        Message first();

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
     * left on the thread.
     *
     * @param voteRollback called if the delivery fails, before the transaction ends
     */
    Attempt deliver(Messages messages, Runnable voteRollback) {
        MessageEndpoint to = endpoint;
        if (to == null) {
            return Attempt.refused(new UnavailableException("no endpoint"));
        }
        Thread thread = Thread.currentThread();
        ClassLoader own = thread.getContextClassLoader();
        try {
            return deliver(to, messages, voteRollback);
        } finally {
            transactions.clearThread();
            thread.setContextClassLoader(own);
            clearInterrupt();
        }
    }

    /** Releases the message endpoint. Must not be called during a delivery [WILDFLY.md 14]. */
    void close() {
        MessageEndpoint leaving = endpoint;
        endpoint = null;
        if (leaving != null) {
            try {
                leaving.release();
            } catch (RuntimeException e) {
                LOG.log(Level.DEBUG, "an endpoint could not be released", e);
            }
        }
    }

    private Attempt deliver(MessageEndpoint to, Messages messages, Runnable voteRollback) {
        Throwable refusal = before(to);
        if (refusal != null) {
            voteRollback.run();
            transactions.markRollbackOnly();
            after(to);
            close();
            return Attempt.refused(refusal);
        }
        Attempt attempt = present((MessageListener) to, messages);
        if (attempt.failure() != null) {
            voteRollback.run();
            transactions.markRollbackOnly();
        }
        if (!after(to)) {
            close();
        }
        return attempt;
    }

    private @Nullable Throwable before(MessageEndpoint to) {
        try {
            if (!transactionTimeout.isZero()) {
                transactions.setTimeout(transactionTimeout);
            }
            to.beforeDelivery(ON_MESSAGE);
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
    private Attempt present(MessageListener listener, Messages messages) {
        Message message;
        try {
            message = messages.first();
        } catch (BrokerException e) {
            return Attempt.refused(e);
        }
        if (message == null) {
            return Attempt.refused(new UnavailableException("the delivery was revoked or is stopping"));
        }
        try {
            while (message != null) {
                listener.onMessage(message);
                message = messages.hasRoom()
                                && transactions.isActive()
                                && !Thread.currentThread().isInterrupted()
                        ? messages.next()
                        : null;
            }
            return Attempt.returned();
        } catch (Throwable e) {
            return Refusals.isRefusal(e, factory.getEndpointClass()) ? Attempt.refused(e) : Attempt.threw(e);
        }
    }

    /**
     * Returns false if the container failed, in which case its endpoint is not used again. The result does not show the
     * transaction's outcome.
     */
    private static boolean after(MessageEndpoint to) {
        try {
            to.afterDelivery();
            return true;
        } catch (Exception | Error e) {
            LOG.log(Level.WARNING, "a delivery was not committed: " + reasons(e));
            return false;
        }
    }

    private static String reasons(Throwable failure) {
        StringBuilder text = new StringBuilder(failure.toString());
        Throwable cause = failure.getCause();
        for (int depth = 0; cause != null && depth < MAX_REASONS; depth++) {
            text.append(" <- ").append(cause);
            for (Throwable suppressed : cause.getSuppressed()) {
                text.append(" (").append(suppressed).append(')');
            }
            cause = cause.getCause();
        }
        return text.toString();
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
