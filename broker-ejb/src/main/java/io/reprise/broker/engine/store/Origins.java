package io.reprise.broker.engine.store;

import java.math.BigDecimal;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import org.hibernate.StatelessSession;
import org.jspecify.annotations.Nullable;

/**
 * Creates the <em>origins</em> of VPNs, the random ids that make message ids globally unique, and detects when a VPN was restored
 * from a dump (see docs/backup.md).
 *
 * <p>Each database has a mark (a timestamp), which changes when it is loaded from a dump. Its VPNs then get new origins, because
 * the original database may assign the same ids to other messages. Unless stated, methods run in the caller's transaction.
 */
final class Origins {
    /**
     * SQL for the database's mark: the time at which its {@code database_mark} row was written, in microseconds, or
     * NULL without that row.
     */
    static final String MARK =
            "(SELECT CAST(UNIX_TIMESTAMP(ROW_START) * 1000000 AS SIGNED) FROM database_mark WHERE id = 1)";

    private static final SecureRandom RANDOM = new SecureRandom();

    private Origins() {}

    static long random() {
        return RANDOM.nextLong();
    }

    /**
     * Gives the VPN a new origin if its current one was created under another database mark.
     *
     * @param openingCommitNo the first commit of the new origin
     * @return whether the origin was replaced
     */
    static boolean renewIfRestored(StatelessSession session, String vpn, long openingCommitNo) {
        Long mark = mark(session);
        if (mark == null) {
            session.createNativeMutationQuery("INSERT IGNORE INTO database_mark (id) VALUES (1)")
                    .executeUpdate();
            mark = mark(session);
        }
        return session.createNativeMutationQuery(
                                "UPDATE vpn SET origin = :origin, origin_mark = :mark, origin_commit_no = :opening"
                                        + " WHERE name = :vpn AND NOT (origin_mark <=> :mark)")
                        .setParameter("origin", random())
                        .setParameter("mark", mark)
                        .setParameter("opening", openingCommitNo)
                        .setParameter("vpn", vpn)
                        .executeUpdate()
                == 1;
    }

    /**
     * Makes a replica that was seeded from a dump the same database, in a transaction of its own. The caller is an owner that has found all its
     * writes there. The server takes the former mark, by which cluster nodes also recognise each other. If {@code secure_timestamp} forbids that, the
     * VPNs take the server's mark.
     */
    static void carryOver(Connection connection, long formerMark) throws SQLException {
        try (Statement sql = connection.createStatement()) {
            sql.execute("START TRANSACTION");
            long ownMark = SchemaMigration.queryLong(connection, "SELECT " + MARK);
            if (SchemaMigration.queryLong(connection, "SELECT @@secure_timestamp = 'NO'") == 1) {
                sql.execute("DELETE FROM database_mark");
                // The variable is a double, which MariaDB truncates to microseconds. The extra digit keeps it from
                // falling short.
                sql.execute("SET STATEMENT timestamp = " + BigDecimal.valueOf(formerMark, 6)
                        + "3 FOR INSERT IGNORE INTO database_mark (id) VALUES (1)");
            }
            sql.execute("UPDATE vpn SET origin_mark = " + MARK + " WHERE origin_mark IN (" + formerMark + ", " + ownMark
                    + ")");
            sql.execute("COMMIT");
        } catch (SQLException failure) {
            Connections.abort(connection); // Its transaction is still open.
            throw failure;
        }
    }

    /** Makes the next takeover create a new origin. */
    static void invalidate(Connection connection, String vpn) throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE vpn SET origin_mark = NULL WHERE name = ?")) {
            update.setString(1, vpn);
            update.executeUpdate();
        }
    }

    /** As {@link #invalidate(Connection, String)}, unless another broker has already replaced this origin. */
    static void invalidate(Connection connection, String vpn, long origin) throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE vpn SET origin_mark = NULL WHERE name = ? AND origin = ?")) {
            update.setString(1, vpn);
            update.setLong(2, origin);
            update.executeUpdate();
        }
    }

    static @Nullable Long mark(StatelessSession session) {
        return session.createNativeQuery("SELECT " + MARK, Long.class).getSingleResultOrNull();
    }
}
