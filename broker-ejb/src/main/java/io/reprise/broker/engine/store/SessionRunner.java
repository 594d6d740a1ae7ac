package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.hibernate.SessionFactory;
import org.hibernate.StatelessSession;
import org.hibernate.Transaction;

/**
 * Runs short database operations on pooled connections; only the commit thread's inserts into the log bypass it.
 * Database failures are thrown as {@link StoreUnavailableException}. May be used from any thread.
 */
record SessionRunner(SessionFactory factory, ConfiguredDataSource dataSource) {

    /** Runs a {@link LogQuery}. */
    <T> List<T> readLog(String sql, String vpn, RowReader<T> reader) {
        try {
            if (!factory.isOpen()) {
                throw new SQLException("The broker has closed its database", "08003");
            }
            return dataSource.read(new LogQuery<>(sql, vpn, reader));
        } catch (SQLException failure) {
            throw new StoreUnavailableException(SqlFailure.text(failure), failure);
        } catch (RuntimeException failure) {
            throw translate(failure);
        }
    }

    /** Runs work in autocommit mode. */
    <T> T call(Function<StatelessSession, T> work) {
        try (StatelessSession session = factory.openStatelessSession()) {
            return work.apply(session);
        } catch (RuntimeException failure) {
            throw translate(failure);
        }
    }

    /** Runs work in one transaction, and rolls it back if the work throws. */
    <T> T inTransaction(Function<StatelessSession, T> work) {
        return call(session -> {
            Transaction transaction = session.beginTransaction();
            try {
                T result = work.apply(session);
                transaction.commit();
                return result;
            } catch (RuntimeException failure) {
                rollback(transaction, failure);
                throw failure;
            }
        });
    }

    /**
     * Runs work in a transaction that first checks that this server still owns the VPN ({@code epoch}) [LOG.md L8]. The
     * check must really update the owner's row, which stays locked until the commit.
     *
     * @throws FencedException if the epoch has ended; nothing was written
     */
    void inOwnerTransaction(String vpn, long epoch, Consumer<StatelessSession> work) {
        inTransaction(session -> {
            int updatedRows = session.createMutationQuery(
                            "update VpnOwner o set o.touch = o.touch + 1 where o.vpn = :vpn and o.epoch = :epoch")
                    .setParameter("vpn", vpn)
                    .setParameter("epoch", epoch)
                    .executeUpdate();
            if (updatedRows == 0) {
                throw new FencedException("VPN '" + vpn + "' was taken over: epoch " + epoch + " has ended");
            }
            work.accept(session);
            return updatedRows;
        });
    }

    /** Rolls back after a failure, to which a failure of the rollback is added as suppressed. */
    static void rollback(Transaction transaction, RuntimeException failure) {
        try {
            if (transaction.isActive() || transaction.getStatus().canRollback()) {
                transaction.rollback();
            }
        } catch (RuntimeException rollbackFailure) {
            failure.addSuppressed(rollbackFailure);
        }
    }

    /** A read may still run when a stopping broker closes the factory. */
    private RuntimeException translate(RuntimeException failure) {
        boolean alreadyTranslated = failure instanceof BrokerException
                || failure instanceof FencedException
                || failure instanceof StoreUnavailableException;
        return alreadyTranslated || (SqlFailure.sqlCause(failure) == null && factory.isOpen())
                ? failure
                : new StoreUnavailableException(SqlFailure.text(failure), failure);
    }
}
