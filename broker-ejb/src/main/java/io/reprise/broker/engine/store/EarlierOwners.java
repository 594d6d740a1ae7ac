package io.reprise.broker.engine.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a running owner of any VPN, in the schema of any release, before a starting broker migrates it [LOG.md L37]. An owner runs if it
 * holds its lock, or if its row has changed since {@link #read}.
 */
record EarlierOwners(Set<Row> first) {
    private static final int FIRST_VERSION_WITH_HEARTBEATS = 12;

    /** A standby, or a member without VPNs, shows only by taking over a VPN that has no owner. It tries that every second. */
    private static final Duration TAKEOVER_TIME = Duration.ofSeconds(3);

    private static final long POLL_MILLIS = 100;

    /** @param beats whether it shows by a heartbeat that it is alive, and has not released the VPN */
    record Row(String vpn, String node, long epoch, long touch, boolean beats) {}

    static EarlierOwners read(Connection connection) throws SQLException {
        return new EarlierOwners(rows(connection));
    }

    /** Like {@link #running}, but gives a stopped owner's lock time to end, a heartbeat time to show, and an idle node time to take over. */
    Optional<String> watch(Connection connection, DatabaseOptions options) throws SQLException {
        Duration silence =
                TAKEOVER_TIME.plus(first.stream().anyMatch(Row::beats) ? options.ownerSilence() : Duration.ZERO);
        long startNanos = System.nanoTime();
        while (true) {
            long waitedNanos = System.nanoTime() - startNanos;
            Optional<String> node = running(connection);
            if (waitedNanos >= (node.isPresent() ? options.liveOwnerWait() : silence).toNanos()) {
                return node;
            }
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new SQLException("Interrupted while looking for other nodes", e);
            }
        }
    }

    /** Returns the node of a running owner. */
    Optional<String> running(Connection connection) throws SQLException {
        for (Row row : rows(connection)) {
            if (!first.contains(row) || OwnerLock.isHeld(connection, row.vpn())) {
                return Optional.of(row.node());
            }
        }
        return Optional.empty();
    }

    private static Set<Row> rows(Connection connection) throws SQLException {
        long version = SchemaMigration.appliedVersion(connection);
        if (version == 0) {
            return Set.of();
        }
        String beats = version < FIRST_VERSION_WITH_HEARTBEATS ? "FALSE" : "heartbeat_epoch = epoch AND NOT released";
        Set<Row> rows = new LinkedHashSet<>();
        try (Statement query = connection.createStatement();
                ResultSet row = query.executeQuery(
                        "SELECT vpn, node, epoch, touch, " + beats + " FROM vpn_owner ORDER BY node")) {
            while (row.next()) {
                rows.add(
                        new Row(row.getString(1), row.getString(2), row.getLong(3), row.getLong(4), row.getBoolean(5)));
            }
        }
        return rows;
    }
}
