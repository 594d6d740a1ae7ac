package io.reprise.broker.ra.environment;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.server.NamedResource;
import io.reprise.broker.ra.server.ServerNaming;
import io.reprise.broker.ra.server.ServerServices;
import io.reprise.broker.ra.server.Synchronizations;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/** Inspects and controls the calling thread's JTA transaction, which the container begins and ends. Thread-safe. */
public record ServerTransactions(
        @Nullable TransactionSynchronizationRegistry registry,
        @Nullable TransactionManager manager) {
    /** Whether the adapter may put its wrappers, listeners and statements into an application's database connections. */
    public static final BooleanProperty HOOK_CONNECTIONS = new BooleanProperty("reprise.hookConnections", true);

    private static final Logger LOG = SafeLogger.of(ServerTransactions.class);

    /**
     * The connection factory in META-INF/ironjacamar.xml, through which the server recovers the adapter's XA branches.
     * Its scan lists the branches of all VPNs or fails. The server therefore cannot forget its decision on one VPN's
     * branch merely because it reached another VPN.
     */
    public static final String RECOVERY_JNDI_NAME = "java:/jms/RepriseConnectionFactory";

    /** The interface is an optional dependency. A server without it does not identify XA resources by name. */
    static final boolean SUPPORTS_RESOURCE_NAMES = ServerServices.provides("org.jboss.tm.XAResourceWrapper");

    /** Creates an instance with the transaction manager found in JNDI. */
    public static ServerTransactions of(@Nullable TransactionSynchronizationRegistry registry) {
        return new ServerTransactions(registry, ServerNaming.transactionManager());
    }

    /** Returns the resource to enlist, labelled with the name under which the server recovers it. */
    public XAResource recoverable(XAResource resource) {
        return SUPPORTS_RESOURCE_NAMES ? new NamedResource(resource, RECOVERY_JNDI_NAME) : resource;
    }

    /** Returns whether a timeout can be set for the transactions that the container begins. */
    public boolean canSetTimeout() {
        return manager != null;
    }

    /** Sets the timeout of the next transaction begun on this thread [WILDFLY.md 8]. */
    public void setTimeout(Duration timeout) throws SystemException {
        if (manager != null) {
            manager.setTransactionTimeout(Math.toIntExact(Math.max(1, timeout.toSeconds())));
        }
    }

    /** Restores the server's default timeout, so that the next bean on this thread does not inherit ours. */
    public void resetTimeout() {
        try {
            if (manager != null) {
                manager.setTransactionTimeout(0);
            }
        } catch (SystemException e) {
            LOG.log(Level.ERROR, "the transaction timeout of a thread could not be reset", e);
        }
    }

    /** Marks this thread's transaction, if any, as rollback-only. */
    public void markRollbackOnly() {
        try {
            if (registry != null && registry.getTransactionStatus() == Status.STATUS_ACTIVE) {
                registry.setRollbackOnly();
            }
        } catch (IllegalStateException e) {
            LOG.log(Level.DEBUG, "the transaction has already ended", e);
        }
    }

    /** Whether this thread has a transaction that can still commit. */
    public boolean isActive() {
        return registry != null && registry.getTransactionStatus() == Status.STATUS_ACTIVE;
    }

    /** Whether this thread has a transaction that is still running, but cannot commit. */
    public boolean isMarkedForRollback() {
        return registry != null && registry.getTransactionStatus() == Status.STATUS_MARKED_ROLLBACK;
    }

    /** Whether this thread is still associated with a transaction that was rolled back, as it is after a time-out. */
    public boolean isRolledBack() {
        int status = registry == null ? Status.STATUS_NO_TRANSACTION : registry.getTransactionStatus();
        return status == Status.STATUS_ROLLING_BACK
                || status == Status.STATUS_ROLLEDBACK
                || status == Status.STATUS_UNKNOWN;
    }

    /** Runs the action when this thread's transaction has ended, or at once if it has none that can commit. */
    public void afterCompletion(Runnable action) {
        if (!register(new AfterCompletion(action))) {
            action.run();
        }
    }

    /** Registers an interposed synchronization. Returns false if this thread has no transaction that can commit. */
    public boolean register(Synchronization synchronization) {
        try {
            if (registry != null && registry.getTransactionStatus() == Status.STATUS_ACTIVE) {
                registry.registerInterposedSynchronization(new Synchronizations.OfAdapter(synchronization));
                return true;
            }
        } catch (IllegalStateException e) {
            LOG.log(Level.DEBUG, "the transaction has already ended", e);
        }
        return false;
    }

    /** Whether the application may have code that runs when this thread's transaction ends. True if the server does not tell. */
    public boolean mayRunApplicationCodeAtCompletion() {
        try {
            Transaction transaction = manager == null ? null : manager.getTransaction();
            return transaction == null
                    || Synchronizations.ofApplication(transaction).isPresent();
        } catch (SystemException | RuntimeException e) {
            LOG.log(Level.DEBUG, "Cannot list the synchronizations of a transaction", e);
            return true;
        }
    }

    private record AfterCompletion(Runnable action) implements Synchronization {
        @Override
        public void beforeCompletion() {}

        @Override
        public void afterCompletion(int status) {
            action.run();
        }
    }

    /** Rolls back any transaction that a delivery has left on this thread [WILDFLY.md 4]. */
    public void clearThread() {
        try {
            if (manager != null && manager.getStatus() != Status.STATUS_NO_TRANSACTION) {
                LOG.log(Level.WARNING, "a transaction was left on the delivery thread and is rolled back");
                manager.rollback();
            }
        } catch (SystemException | RuntimeException e) {
            LOG.log(Level.ERROR, "a transaction left on the delivery thread could not be rolled back", e);
            detach();
        }
    }

    private void detach() {
        try {
            if (manager != null) {
                manager.suspend();
            }
        } catch (SystemException | RuntimeException e) {
            LOG.log(Level.ERROR, "a transaction left on the delivery thread could not be detached", e);
        }
    }
}
