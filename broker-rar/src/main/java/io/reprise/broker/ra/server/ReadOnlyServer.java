package io.reprise.broker.ra.server;

import io.reprise.broker.model.store.ServerCheck;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/** Recognises a MariaDB server that is read-only, as the old primary is in a switchover. Stateless. */
public final class ReadOnlyServer {
    /** ER_OPTION_PREVENTS_STATEMENT, whose text names the option in every language. */
    private static final int PREVENTED_BY_OPTION = 1290;

    private static final String OPTION = "--read-only";

    private ReadOnlyServer() {}

    /** Whether this is the error with which such a server refuses a write. */
    public static boolean isRefusal(@Nullable Throwable failure) {
        return failure instanceof SQLException error
                && error.getErrorCode() == PREVENTED_BY_OPTION
                && String.valueOf(error.getMessage()).contains(OPTION);
    }

    static SQLException refusal() {
        return new SQLException("MariaDB is now running with " + OPTION, "HY000", PREVENTED_BY_OPTION);
    }

    static boolean isReachedBy(Connection connection) throws SQLException {
        return holds(connection, ServerCheck.IS_READ_ONLY);
    }

    /**
     * Whether {@link #prepareIfWritable} is known to work. MariaDB 10.5 refuses {@code XA PREPARE} in {@code EXECUTE IMMEDIATE}, and 10.11 is the
     * oldest version that is tested. The driver answers without a round trip.
     */
    static boolean canCheckAndPrepareAtOnce(Connection connection) throws SQLException {
        DatabaseMetaData server = connection.getMetaData();
        int major = server.getDatabaseMajorVersion();
        return server.getDatabaseProductName().equals("MariaDB")
                && (major > 10 || (major == 10 && server.getDatabaseMinorVersion() >= 11));
    }

    /** Checks the server and prepares the branch in one round trip. Returns false, and leaves the branch as it is, if the server is read-only. */
    static boolean prepareIfWritable(Connection connection, Xid xid) throws SQLException {
        HexFormat hex = HexFormat.of();
        String prepare = "XA PREPARE X''" + hex.formatHex(xid.getGlobalTransactionId()) + "'',X''"
                + hex.formatHex(xid.getBranchQualifier()) + "''," + Integer.toUnsignedString(xid.getFormatId());
        try (Statement statement = connection.createStatement()) {
            boolean hasRows = statement.execute(
                    "EXECUTE IMMEDIATE IF(" + ServerCheck.IS_READ_ONLY + ", 'SELECT 1', '" + prepare + "')");
            return !hasRows;
        }
    }

    static boolean hasBinaryLog(Connection connection) throws SQLException {
        return holds(connection, "@@log_bin");
    }

    private static boolean holds(Connection connection, String condition) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT " + condition)) {
            return row.next() && row.getBoolean(1);
        }
    }
}
