package io.reprise.broker.ra.shared;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.management.ServerHook;
import io.reprise.broker.model.spi.management.ServerHooks;
import io.reprise.broker.ra.environment.ServerTransactions;
import io.reprise.broker.ra.server.EnlistedResources;
import io.reprise.broker.ra.server.ServerPool;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Writes slots through an application's datasource. Stateless. */
final class SlotStatements {
    private SlotStatements() {}

    /** The datasource cannot be shared, for the reason in the message. */
    static final class UnusableException extends Exception {
        private static final long serialVersionUID = 1L;

        UnusableException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /**
     * @param resourceName the datasource's name among a transaction's resources, whichever JNDI name was used to find it
     * @param missingValidation see {@link ServerPool#missingValidation}
     */
    record Proof(String resourceName, boolean xa, String missingValidation) {}

    /**
     * Commits an empty work unit through the datasource, and has the broker read it. The calling thread must have no transaction.
     *
     * @throws BrokerException if the VPN is unavailable, which says nothing about the datasource
     */
    static Proof prove(DataSource dataSource, TransactionGuard guard, VpnSpi vpn, ServerTransactions transactions)
            throws UnusableException {
        TransactionManager manager = transactions.manager();
        if (manager == null || transactions.registry() == null) {
            throw new UnusableException("this server provides no transaction manager", null);
        }
        SlotLease lease = leaseForTest(vpn);
        Proof proof;
        PendingOutcome pending;
        try {
            manager.begin();
            guard.include();
            proof = writeOrRollBack(dataSource, guard, lease, manager);
            manager.commit();
        } catch (NotSupportedException
                | SystemException
                | RollbackException
                | HeuristicMixedException
                | HeuristicRollbackException e) {
            throw new UnusableException("a test transaction failed: " + e, e);
        } finally {
            pending = vpn.completeSlot(lease.id(), true);
        }
        CommitOutcome outcome = pending.await();
        if (outcome instanceof CommitOutcome.Rejected rejected && rejected.code() == ErrorCode.XA_UNKNOWN_BRANCH) {
            throw new UnusableException(
                    "the broker does not see what it commits, so it reaches a copy of the broker's database", null);
        }
        outcome.orThrow();
        return proof;
    }

    private static SlotLease leaseForTest(VpnSpi vpn) throws UnusableException {
        try {
            return vpn.leaseSlot(new WorkUnit());
        } catch (BrokerException e) {
            if (e.code() == ErrorCode.NOT_SUPPORTED) {
                throw new UnusableException(String.valueOf(e.getMessage()), e);
            }
            throw e;
        }
    }

    private static Proof writeOrRollBack(
            DataSource dataSource, TransactionGuard guard, SlotLease lease, TransactionManager manager)
            throws UnusableException, SystemException {
        Proof proof = null;
        String reached = "";
        try (Connection connection = dataSource.getConnection()) {
            String name = resourceName(connection, manager.getTransaction());
            reached = " (it reaches " + serverOf(connection) + ")";
            boolean xa = !EnlistedResources.isNonXa(manager.getTransaction(), name);
            if (!call(connection, guard.nextCheck(xa), lease)) {
                throw new UnusableException(
                        "it does not find the broker's slot, so it uses another database server" + reached, null);
            }
            proof = new Proof(name, xa, new ServerPool(dataSource).missingValidation());
            return proof;
        } catch (SQLException e) {
            throw new UnusableException(
                    "it must reach the broker's database server, with the right to execute write_commit_slot" + reached
                            + ": " + String.valueOf(e.getMessage()).replaceAll("\\(conn=-?\\d+\\) ?", ""),
                    e);
        } finally {
            if (proof == null) {
                manager.rollback();
            }
        }
    }

    /** Returns the name of a transaction's only resource, which the connection should have enlisted. */
    static String resourceName(Connection connection, Transaction transaction) throws UnusableException, SQLException {
        if (connection.getAutoCommit()) {
            throw new UnusableException("its connections do not take part in JTA transactions; set jta=true", null);
        }
        List<String> names = EnlistedResources.names(transaction);
        if (names.size() == 1) {
            return names.get(0);
        }
        throw new UnusableException(
                ServerHooks.failureOf(() -> EnlistedResources.probe(transaction))
                        .map(cause -> "the hook " + ServerHook.TRANSACTION_RESOURCES.slug()
                                + " has failed on this server: " + cause)
                        .orElse(
                                "the server does not name it among a transaction's resources; it needs jta=true and, with XA, wrap-xa-resource=true"),
                null);
    }

    /** Returns the server's own host name and port. The datasource's URL may contain a password. */
    private static String serverOf(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet server = statement.executeQuery("SELECT CONCAT(@@hostname, ':', @@port)")) {
            server.next();
            return server.getString(1);
        }
    }

    /** Writes a slot in the connection's transaction. Returns false if the slot has been fenced. */
    static boolean write(Connection connection, TransactionCheck check, SlotLease lease) throws SQLException {
        if (connection.getAutoCommit()) {
            throw new SQLException("The connection is not part of the transaction");
        }
        return call(connection, check, lease);
    }

    private static boolean call(Connection connection, TransactionCheck check, SlotLease lease) throws SQLException {
        try (PreparedStatement call = connection.prepareStatement(check.addTo(lease.statement()))) {
            int index = 1;
            for (Object argument : lease.arguments()) {
                call.setObject(index++, argument);
            }
            return call.executeUpdate() > 0;
        } catch (SQLException failure) {
            throw check.explain(failure, connection);
        }
    }
}
