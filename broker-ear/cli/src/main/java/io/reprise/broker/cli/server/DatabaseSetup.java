package io.reprise.broker.cli.server;

import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.store.ServerCheck;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;

/** Checks the driver, the database server's settings and the user's rights, and creates the database if it is missing. */
record DatabaseSetup(ServerTarget target, DatabaseUrl url, String user, String password, Path driverJar) {
    private static final String SUPPORTED_DRIVERS = "(3\\.5\\.(9|\\d{2,})|4\\.0\\.\\d+)(\\D.*)?";
    private static final int WRONG_CREDENTIALS = 1045;
    private static final Set<Integer> ACCESS_DENIED = Set.of(1044, 1142, 1143);
    private static final Set<Integer> NO_SUCH_TABLE = Set.of(1049, 1051, 1146);

    /** MariaDB checks a privilege before it looks for the table, so on a missing table these change nothing. */
    private static final List<String> PROBES = List.of(
            "SELECT 1 FROM %s",
            "INSERT INTO %s VALUES ()",
            "UPDATE %s SET a = 1",
            "DELETE FROM %s",
            "CREATE TABLE %1$s_copy LIKE %1$s",
            "ALTER TABLE %s ADD a INT",
            "CREATE INDEX a ON %s (a)",
            "DROP TABLE %s");

    /** Returns whether the database exists. */
    boolean check() throws IOException {
        return connected(connection -> {
            String version = connection.getMetaData().getDriverVersion();
            if (!version.matches(SUPPORTED_DRIVERS)) {
                throw ExitCode.FAILED.failure("The driver has version " + version
                        + ". Use 3.5.9, a later 3.5, or 4.0, with --driver or as the deployment " + ServerState.DRIVER
                        + ".");
            }
            target.report("Driver", "MariaDB Connector/J " + version);
            List<String> warnings = ServerCheck.run(connection);
            target.report("Settings", connection.getMetaData().getDatabaseProductVersion() + " is safe for messages");
            warnings.forEach(warning -> target.report("Warning", warning));
            requirePrivileges(connection);
            target.report("Rights", user + " may use " + url.withoutOptions());
            return exists(connection);
        });
    }

    void create() throws IOException {
        connected(connection -> {
            try (Statement statement = connection.createStatement()) {
                return statement.execute("CREATE DATABASE `" + url.database() + "` CHARACTER SET utf8mb4");
            }
        });
    }

    private void requirePrivileges(Connection connection) throws SQLException {
        String table =
                "`" + url.database() + "`.probe_" + UUID.randomUUID().toString().replace("-", "");
        List<String> denied = new ArrayList<>();
        for (String probe : PROBES) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(probe.formatted(table));
            } catch (SQLException answer) {
                if (ACCESS_DENIED.contains(answer.getErrorCode())) {
                    denied.add(probe.replaceFirst("^(CREATE \\w+|\\w+).*", "$1"));
                } else if (!NO_SUCH_TABLE.contains(answer.getErrorCode())) {
                    throw answer;
                }
            }
        }
        if (!denied.isEmpty()) {
            throw ExitCode.DENIED.failure("The database user " + user + " may not run " + String.join(", ", denied)
                    + ". As MariaDB's administrator, run: " + grant());
        }
    }

    private String grant() {
        return "GRANT ALL PRIVILEGES ON `" + url.database() + "`.* TO '" + user + "'@'%';";
    }

    private boolean exists(Connection connection) throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement("SELECT 1 FROM information_schema.schemata WHERE schema_name = ?")) {
            query.setString(1, url.database());
            try (ResultSet rows = query.executeQuery()) {
                return rows.next();
            }
        }
    }

    private interface Work {
        boolean on(Connection connection) throws SQLException;
    }

    private boolean connected(Work work) throws IOException {
        Properties credentials = new Properties();
        credentials.setProperty("user", user);
        credentials.setProperty("password", password);
        URL[] jar = {driverJar.toUri().toURL()};
        try (URLClassLoader classes = new URLClassLoader(jar, DatabaseSetup.class.getClassLoader());
                Connection connection =
                        JdbcDriver.MARIADB.load(classes, driverJar).connect(url.withoutDatabase(), credentials)) {
            return work.on(connection);
        } catch (BrokerException unsafe) {
            throw ExitCode.FAILED.failure("The broker would not start on this database: " + unsafe.getMessage());
        } catch (SQLException failure) {
            throw explain(failure);
        }
    }

    private CommandFailure explain(SQLException failure) {
        if (failure.getErrorCode() == WRONG_CREDENTIALS) {
            return ExitCode.DENIED.failure(
                    failure.getMessage() + ". Check the password, or have MariaDB's administrator"
                            + " remove any anonymous users and run: CREATE USER '" + user + "'@'%' IDENTIFIED BY '…'; "
                            + grant());
        }
        return (String.valueOf(failure.getSQLState()).startsWith("08") ? ExitCode.UNAVAILABLE : ExitCode.FAILED)
                .failure("Cannot use " + url.withoutOptions() + ": " + failure.getMessage());
    }
}
