package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.resolver.MigrationResolver;

/**
 * Migrates the schema up to a given version. The migrations are listed explicitly, because scanning for them would
 * depend on each server's class loader. If two nodes start together, one waits for the other.
 */
final class SchemaMigration {
    private static final String HISTORY_TABLE = "reprise_schema_history";

    private static final List<String> RELEASE_ONE = List.of(
            "V1__the_log_and_its_checkpoints.sql",
            "V2__deliveries_presented_and_moved.sql",
            "V3__settings_of_a_vpn.sql",
            "V4__what_left_the_replay_log.sql",
            "V5__the_replay_log.sql",
            "V6__replays_of_endpoints.sql",
            "V7__objects_of_a_vpn.sql",
            "V8__the_mark_of_a_database.sql",
            "V9__publishers_of_a_user.sql",
            "V10__client_sessions.sql",
            "V11__doubted_deliveries.sql",
            "V12__owner_heartbeats.sql",
            "V13__history_floor.sql",
            "V14__message_keys.sql",
            "V15__large_bodies.sql",
            "V16__branches_of_remote_clients.sql",
            "V17__message_history.sql",
            "V18__commit_slots.sql",
            "V19__format_levels.sql",
            "V20__acknowledgements.sql",
            "V21__restore_points.sql",
            "V22__erasures.sql",
            "V23__format_level_3.sql",
            "V24__recoveries.sql",
            "V25__format_level_4.sql",
            "V26__loaded_backups.sql",
            "V27__xa_servers.sql",
            "V28__format_level_5.sql",
            "V29__entry_segments.sql",
            "V30__format_level_6.sql");

    /** These run while all nodes are stopped. Those of later levels run while messages flow, so they must not copy or rewrite a table. */
    private static final List<String> LEVEL_SEVEN =
            List.of("V31__format_level_7.sql", "V32__former_endpoint_defaults.sql", "V33__time_of_the_last_trim.sql");

    private SchemaMigration() {}

    static List<String> migrations(FormatLevel level) {
        return switch (level) {
            case SIX -> RELEASE_ONE;
            case SEVEN -> LEVEL_SEVEN;
        };
    }

    static int firstVersion(FormatLevel level) {
        return version(migrations(level).get(0));
    }

    static int lastVersion(FormatLevel level) {
        List<String> files = migrations(level);
        return version(files.get(files.size() - 1));
    }

    private static int version(String file) {
        return Integer.parseInt(file.substring(1, file.indexOf("__")));
    }

    /**
     * @throws BrokerException if the user lacks privileges, or the schema belongs to a newer version
     */
    static void run(DataSource dataSource, boolean galera, int throughVersion) {
        // Flyway's lock covers only one Galera member, and a race with another broker fails in many ways.
        Conflicts.retry(
                failure -> galera && (SqlFailure.isDeadlock(failure) || SqlFailure.of(failure) != SqlFailure.UNCLEAR),
                () -> {
                    migrate(dataSource, throughVersion);
                    return true;
                });
    }

    private static void migrate(DataSource dataSource, int throughVersion) {
        List<Connection> borrowed = new ArrayList<>();
        MigrationResolver scripts = context -> Stream.of(FormatLevel.values())
                .flatMap(level -> migrations(level).stream())
                .map(MigrationScript::load)
                .toList();
        try {
            forgetFailedAttempts(dataSource);
            Flyway.configure(SchemaMigration.class.getClassLoader())
                    .dataSource(trackingConnections(dataSource, borrowed))
                    .table(HISTORY_TABLE)
                    .baselineOnMigrate(true)
                    .baselineVersion("0")
                    .locations(new String[0])
                    .skipDefaultResolvers(true)
                    .resolvers(scripts)
                    .target(String.valueOf(throughVersion))
                    .load()
                    .migrate();
        } catch (FlywayException | SQLException failure) {
            // Flyway does not return a connection that broke, and repeated attempts would exhaust the pool.
            borrowed.forEach(Connections::closeQuietly);
            prepareRetry(dataSource, failure);
            throw new BrokerException(
                    SqlFailure.of(failure) == SqlFailure.UNCLEAR
                            ? ErrorCode.DATABASE_UNAVAILABLE
                            : ErrorCode.DATABASE_ACCESS_REFUSED,
                    "The schema migration failed: " + SqlFailure.text(failure),
                    failure);
        }
    }

    /**
     * Keeps the way back open, because an older broker refuses the schema even for the record of a migration that failed. It also renews one
     * connection of the pool, because only a new one sees a grant for the whole server.
     */
    private static void prepareRetry(DataSource dataSource, Exception failure) {
        try {
            forgetFailedAttempts(dataSource);
            Connections.discard(dataSource.getConnection());
        } catch (SQLException another) {
            failure.addSuppressed(another);
        }
    }

    private static DataSource trackingConnections(DataSource pool, List<Connection> borrowed) {
        return (DataSource) Proxy.newProxyInstance(
                SchemaMigration.class.getClassLoader(),
                new Class<?>[] {DataSource.class},
                (self, method, arguments) -> {
                    if (!method.getName().equals("getConnection")) {
                        return method.invoke(pool, arguments);
                    }
                    Connection connection = pool.getConnection();
                    borrowed.add(connection);
                    Connections.refreshPrivileges(connection);
                    return connection;
                });
    }

    /** Flyway would demand a manual repair, but a {@link MigrationScript} can simply run again. */
    private static void forgetFailedAttempts(DataSource dataSource) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            if (hasHistory(connection)) {
                requireSupported(connection);
                statement.execute("DELETE FROM " + HISTORY_TABLE + " WHERE NOT success");
            }
        }
    }

    private static boolean hasHistory(Connection connection) throws SQLException {
        return queryLong(
                        connection,
                        "SELECT COUNT(*) FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = '"
                                + HISTORY_TABLE + "'")
                > 0;
    }

    /** Returns the version of the last complete migration, or 0. Throws if a newer broker has begun to migrate the schema. */
    static long appliedVersion(Connection connection) throws SQLException {
        if (!hasHistory(connection)) {
            return 0;
        }
        requireSupported(connection);
        return queryLong(connection, "SELECT MAX(CAST(version AS SIGNED)) FROM " + HISTORY_TABLE + " WHERE success");
    }

    /** Flyway only warns about migrations newer than those it knows. */
    private static void requireSupported(Connection connection) throws SQLException {
        long version = queryLong(connection, "SELECT MAX(CAST(version AS SIGNED)) FROM " + HISTORY_TABLE);
        int latest = lastVersion(FormatLevel.LATEST);
        if (version > latest) {
            throw new BrokerException(
                    ErrorCode.DATABASE_ACCESS_REFUSED,
                    "The database schema has version " + version + ", but this broker supports at most version "
                            + latest + ". Deploy a newer broker or restore a backup.");
        }
    }

    static long queryLong(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getLong(1);
        }
    }
}
