package io.reprise.broker.ra.shared;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.environment.ServerTransactions;
import io.reprise.broker.ra.server.ConnectionHook;
import io.reprise.broker.ra.server.UserTransactionHook;
import io.reprise.broker.ra.shared.SlotStatements.UnusableException;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that a slot is written only in the database transaction in which the application's work began [LOG.md L34]. After a deadlock,
 * a reconnect or an implicit commit, a non-XA connection continues in a new transaction, and JTA does not notice. This class therefore
 * sets a savepoint before the application's first statement. Whatever ends the transaction also deletes the savepoint. Thread-safe.
 */
final class TransactionGuard implements ConnectionHook.Subscriber {
    private static final System.Logger LOG = SafeLogger.of(TransactionGuard.class);

    /** Kept with the JTA transaction under the datasource's hook, so that all guards of a datasource share one savepoint. */
    private enum Savepoint {
        SET,
        /** By the slot of another VPN. */
        RELEASED
    }

    private final ServerTransactions transactions;
    private final boolean guardsAll;
    private final boolean mayHook = ServerTransactions.HOOK_CONNECTIONS.read();
    private final BooleanSupplier isEnlisted;
    private volatile @Nullable ConnectionHook hook;
    private @Nullable UserTransactionHook userTransactions;
    private boolean closed;

    /**
     * @param guardsAll whether every transaction is guarded without {@link #include}, because it may turn out to be a sender's
     * @param isEnlisted whether the calling thread's transaction has a connection of the datasource
     */
    TransactionGuard(ServerTransactions transactions, boolean guardsAll, BooleanSupplier isEnlisted) {
        this.transactions = transactions;
        this.guardsAll = guardsAll;
        this.isEnlisted = isEnlisted;
    }

    /** Follows the connections of this datasource from now on. Does nothing if it already does. */
    synchronized void watch(DataSource dataSource) throws UnusableException {
        if (!mayHook) {
            throw new UnusableException(ServerTransactions.HOOK_CONNECTIONS.name() + " is false", null);
        }
        try {
            ConnectionHook current = closed ? hook : ConnectionHook.subscribe(dataSource, this);
            if (current != hook) {
                unsubscribe();
                if (guardsAll && current != null && !current.isXa()) {
                    userTransactions = UserTransactionHook.install(dataSource, () -> guardOpenConnection(dataSource));
                }
                hook = current;
            }
        } catch (ReflectiveOperationException e) {
            throw new UnusableException("this server does not report when its transactions begin: " + e, e);
        }
    }

    /** Guards no further transactions. Those that have their savepoint can still commit. */
    synchronized void close() {
        closed = true;
        try {
            unsubscribe();
        } catch (ReflectiveOperationException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot remove the listeners of a shared datasource", e);
        }
    }

    private void unsubscribe() throws ReflectiveOperationException {
        ConnectionHook current = hook;
        if (current != null) {
            current.unsubscribe(this);
        }
        if (userTransactions != null) {
            userTransactions.remove();
            userTransactions = null;
        }
    }

    /** Guards the calling thread's transaction, which must not have used the datasource yet. */
    void include() {
        registry().putResource(this, Boolean.TRUE);
    }

    /** Returns the hook of the datasource that is watched; empty if it has none. */
    Optional<ConnectionHook> hook() {
        return Optional.ofNullable(hook);
    }

    @Override
    public void handedOut(Connection connection) throws SQLException {
        ConnectionHook current = hook;
        if (current != null
                && !current.isXa()
                && transactions.isActive()
                && (guardsAll || registry().getResource(this) != null)
                && registry().getResource(current) == null
                && !connection.getAutoCommit()) {
            // Recorded first: after a failure, a later savepoint would not cover the statements in between.
            registry().putResource(current, Savepoint.SET);
            try (Statement statement = connection.createStatement()) {
                statement.execute(TransactionCheck.SET_SAVEPOINT);
            }
        }
    }

    private void guardOpenConnection(DataSource dataSource) {
        if (isEnlisted.getAsBoolean()) {
            try (Connection connection = dataSource.getConnection()) {
                handedOut(connection);
            } catch (SQLException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Cannot set a savepoint; the transaction rolls back if it sends",
                        e);
            }
        }
    }

    /**
     * Returns the check for the calling thread's next write of a slot. Only the first write can release the savepoint.
     *
     * @throws UnusableException if the start of the transaction was not seen
     */
    TransactionCheck nextCheck(boolean xa) throws UnusableException {
        // Agroal presents a non-XA connection as an XA resource, so the savepoint counts wherever there is one.
        return (xa && !hasSavepoint()) || takeSavepoint() == Savepoint.RELEASED
                ? TransactionCheck.IN_TRANSACTION
                : TransactionCheck.SAVEPOINT;
    }

    private boolean hasSavepoint() {
        ConnectionHook current = hook;
        return current != null && registry().getResource(current) != null;
    }

    private Savepoint takeSavepoint() throws UnusableException {
        ConnectionHook current = hook;
        if (current == null) {
            throw new UnusableException(
                    "a non-XA datasource must belong to WildFly's datasources or datasources-agroal subsystem", null);
        }
        if (!(registry().getResource(current) instanceof Savepoint savepoint)) {
            throw new UnusableException("the transaction began before the broker had found the datasource", null);
        }
        registry().putResource(current, Savepoint.RELEASED);
        return savepoint;
    }

    private TransactionSynchronizationRegistry registry() {
        return Objects.requireNonNull(transactions.registry());
    }
}
