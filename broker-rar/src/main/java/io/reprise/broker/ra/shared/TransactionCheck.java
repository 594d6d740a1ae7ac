package io.reprise.broker.ra.shared;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;

/**
 * Makes a slot's write fail, in the same round trip, if its database transaction has ended [LOG.md L34]. Without server-side prepared
 * statements, MariaDB compiles the check at every commit. It therefore has no error handler, and the cause is determined after a failure.
 */
enum TransactionCheck {
    /** Releases the savepoint of {@link TransactionGuard}. */
    SAVEPOINT {
        @Override
        String addTo(String call) {
            return "BEGIN NOT ATOMIC RELEASE " + SET_SAVEPOINT + "; " + call + "; END";
        }

        @Override
        boolean caused(SQLException failure, Connection connection) {
            // A missing procedure has the same code. MariaDB does not translate the keyword.
            return failure.getErrorCode() == DOES_NOT_EXIST
                    && !String.valueOf(failure.getMessage()).contains("PROCEDURE");
        }
    },

    /**
     * Withholds the lease's token outside a transaction. Only a reconnect can end an XA transaction unnoticed, and the new connection has
     * none.
     */
    IN_TRANSACTION {
        @Override
        String addTo(String call) {
            if (!call.endsWith(TOKEN_AND_UNIT)) {
                throw new IllegalArgumentException("Not a call that ends with a token and a unit: " + call);
            }
            return call.substring(0, call.length() - TOKEN_AND_UNIT.length()) + "IF(@@in_transaction, ?, NULL), ?)";
        }

        @Override
        boolean caused(SQLException failure, Connection connection) throws SQLException {
            if (failure.getErrorCode() != SIGNALLED) {
                return false;
            }
            try (Statement statement = connection.createStatement();
                    ResultSet active = statement.executeQuery("SELECT @@in_transaction")) {
                return active.next() && !active.getBoolean(1);
            }
        }
    };

    static final String SET_SAVEPOINT = "SAVEPOINT reprise_start";

    private static final String TOKEN_AND_UNIT = "?, ?)";

    /** ER_SP_DOES_NOT_EXIST */
    private static final int DOES_NOT_EXIST = 1305;

    /** ER_SIGNAL_EXCEPTION, with which the procedure refuses a token. */
    private static final int SIGNALLED = 1644;

    /** An SQL state of the class "transaction rollback" that MariaDB does not use. */
    private static final String ENDED = "40R01";

    /** Returns a lease's statement with this check. It takes the same arguments. */
    abstract String addTo(String call);

    abstract boolean caused(SQLException failure, Connection connection) throws SQLException;

    /** Replaces the statement's failure if this check has caused it, because it would otherwise look like a missing right. */
    SQLException explain(SQLException failure, Connection connection) throws SQLException {
        return caused(failure, connection)
                ? new SQLTransactionRollbackException("The transaction has ended", ENDED, SIGNALLED)
                : failure;
    }

    /** Whether an {@linkplain #explain explained} failure says that the transaction had ended. */
    static boolean reportsEndedTransaction(SQLException failure) {
        return ENDED.equals(failure.getSQLState());
    }
}
