package io.reprise.broker.ra.outbound;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.environment.ServerTransactions;
import jakarta.resource.ResourceException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;

/**
 * Holds the sessions that are still open when their transaction ends, which a tracking pool would destroy [WILDFLY.md 97].
 *
 * <ol>
 *   <li>It takes the handles and the client connections from the pooled connection, which the container then finds unused.
 *   <li>The container does not know it, so it enlists itself when a session is used in a later transaction.
 *   <li>Once the last session is closed and its transaction has ended, it gives the client connections back.
 * </ol>
 */
final class UnpooledConnection extends RepriseManagedConnection {
    private static final Logger LOG = SafeLogger.of(UnpooledConnection.class);

    private final RepriseManagedConnection origin;
    private volatile boolean enlisted;

    UnpooledConnection(RepriseManagedConnectionFactory factory, RepriseManagedConnection origin) {
        super(factory, origin.vpnName(), origin.latestLogin());
        this.origin = origin;
    }

    /** The handles move first: one may still be creating its session, on a connection that the origin has yet to open. */
    void takeOver(List<PooledSession> handles) {
        List<PooledSession> moved;
        synchronized (this) {
            moved = handles.stream().filter(handle -> handle.moveTo(this)).toList();
            moved.forEach(this::addHandle);
            origin.users().removeAllBut(0).forEach(users()::add);
        }
        moved.forEach(origin::handleClosed);
        giveBackIfUnused();
    }

    @Override
    ServerTransactions transactions() {
        return origin.transactions();
    }

    @Override
    void beforeUse() {
        synchronized (this) { // Also waits for takeOver.
            if (enlisted) {
                return;
            }
        }
        ServerTransactions transactions = transactions();
        TransactionManager manager = transactions.manager();
        if (manager == null || !transactions.isActive()) {
            return;
        }
        try {
            if (!manager.getTransaction().enlistResource(transactions.recoverable(getXAResource()))) {
                transactions.markRollbackOnly();
            }
        } catch (RollbackException | SystemException | IllegalStateException e) {
            LOG.log(Level.WARNING, "Cannot enlist a session of VPN '" + vpnName() + "' in its caller's transaction", e);
            transactions.markRollbackOnly();
        }
    }

    /** A transaction that is marked for rollback accepts no further resource, and the work must not commit on its own. */
    @Override
    boolean refusesWork() {
        return super.refusesWork() || transactions().isMarkedForRollback();
    }

    @Override
    void onJoin() {
        enlisted = true;
        transactions().afterCompletion(() -> {
            leaveBranch();
            enlisted = false;
            giveBackIfUnused();
        });
    }

    @Override
    void handleClosed(PooledSession handle) {
        super.handleClosed(handle);
        giveBackIfUnused();
    }

    private void giveBackIfUnused() {
        if (enlisted || !handles().isEmpty()) {
            return;
        }
        try {
            cleanup();
        } catch (ResourceException e) {
            LOG.log(Level.DEBUG, "not cleaned up", e);
            disconnect();
        }
        users().removeAllBut(0).forEach(origin::keepOrClose);
    }
}
