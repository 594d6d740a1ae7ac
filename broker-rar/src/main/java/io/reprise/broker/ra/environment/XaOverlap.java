package io.reprise.broker.ra.environment;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.server.EnlistedResources;
import io.reprise.broker.ra.xa.OverlapHost;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/** Enlists the second resource of a two-phase commit in the server's transaction [LOG.md L47]. Thread-safe. */
public record XaOverlap(ServerTransactions transactions, TransactionManager manager, boolean startsEarly)
        implements OverlapHost {
    public static final BooleanProperty ENABLED = new BooleanProperty("reprise.overlapXa", true);

    private static final System.Logger LOG = SafeLogger.of(XaOverlap.class);

    /** Returns null if the server has no known transaction manager or no names for its resources. */
    public static @Nullable XaOverlap of(ServerTransactions transactions) {
        TransactionManager manager = transactions.manager();
        return manager != null && ServerTransactions.SUPPORTS_RESOURCE_NAMES
                ? new XaOverlap(transactions, manager, ENABLED.read())
                : null;
    }

    @Override
    public boolean register(Synchronization synchronization) {
        return transactions.register(synchronization);
    }

    @Override
    public void enlistAfterOtherBranches(XAResource resource) {
        try {
            Transaction transaction = manager.getTransaction();
            if (transaction != null
                    && EnlistedResources.hasSeveralXaBranches(transaction)
                    && EnlistedResources.recoversByName(transaction)) {
                transaction.enlistResource(transactions.recoverable(resource));
            }
        } catch (RollbackException | SystemException | IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "a transaction ends without a second resource", e);
        }
    }
}
