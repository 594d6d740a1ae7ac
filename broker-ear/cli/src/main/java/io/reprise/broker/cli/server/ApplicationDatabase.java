package io.reprise.broker.cli.server;

import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.model.store.ServerCheck;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/** Connects to an application's database as its datasource will, and checks that it allows the datasource's transactions. */
record ApplicationDatabase(ApplicationUrl url, String user, String password, Path driverJar) {
    private static final int DATABASE_DENIED = 1044;
    private static final int PROCEDURE_DENIED = 1370;
    private static final Set<Integer> NO_SUCH_PROCEDURE_OR_WRONG_ARGUMENTS = Set.of(1305, 1318);
    private static final String READ_ONLY_ADMIN = """
            SELECT COUNT(*) FROM information_schema.user_privileges
            WHERE privilege_type = 'READ_ONLY ADMIN' AND REPLACE(grantee, '''', '') = CURRENT_USER()""";

    /** @param ignoresReadOnly whether the user can write to a read-only MariaDB */
    record Findings(String version, boolean ignoresReadOnly) {
        boolean isMariaDb() {
            return version.contains("MariaDB");
        }
    }

    /** @param brokerSchema the schema with which the datasource shares its transactions, if it does */
    Findings check(boolean xa, Optional<String> brokerSchema) throws IOException {
        Properties credentials = new Properties();
        credentials.setProperty("user", user);
        credentials.setProperty("password", password);
        String withTimeouts =
                url.withDefaults(url.driver().recommendedOptions()).complete();
        URL[] jar = {driverJar.toUri().toURL()};
        try (URLClassLoader classes = new URLClassLoader(jar, getClass().getClassLoader());
                Connection connection = url.driver().load(classes, driverJar).connect(withTimeouts, credentials);
                Statement statement = connection.createStatement()) {
            return url.driver() == JdbcDriver.POSTGRESQL
                    ? checkPostgreSql(statement, xa)
                    : checkMariaDb(statement, brokerSchema);
        } catch (SQLException failure) {
            throw explain(failure);
        }
    }

    private static Findings checkPostgreSql(Statement statement, boolean xa) throws SQLException {
        if (xa && value(statement, "SHOW max_prepared_transactions").equals("0")) {
            throw ExitCode.FAILED.failure("PostgreSQL refuses XA transactions. Set max_prepared_transactions = "
                    + value(statement, "SHOW max_connections") + " in postgresql.conf, and restart it.");
        }
        return new Findings("PostgreSQL " + value(statement, "SHOW server_version"), false);
    }

    private Findings checkMariaDb(Statement statement, Optional<String> brokerSchema) throws SQLException {
        if (value(statement, "SELECT " + ServerCheck.IS_READ_ONLY).equals("1")) {
            throw ExitCode.FAILED.failure(url.withoutOptions() + " is read-only. Give the address of the primary.");
        }
        if (brokerSchema.isPresent()) {
            requireExecute(statement, brokerSchema.get());
        }
        return new Findings(
                value(statement, "SELECT VERSION()"),
                !value(statement, READ_ONLY_ADMIN).equals("0"));
    }

    /** MariaDB checks the privilege before the arguments, so this call changes nothing. */
    private void requireExecute(Statement statement, String schema) throws SQLException {
        try {
            statement.execute("CALL `" + schema + "`.write_commit_slot()");
        } catch (SQLException answer) {
            if (answer.getErrorCode() == PROCEDURE_DENIED) {
                String account = value(statement, "SELECT CURRENT_USER()").replaceFirst("(.*)@(.*)", "'$1'@'$2'");
                throw ExitCode.DENIED.failure("The database user " + user
                        + " cannot share transactions. It must use the broker's database server, and needs: GRANT EXECUTE ON `"
                        + schema + "`.* TO " + account + ";");
            }
            if (!NO_SUCH_PROCEDURE_OR_WRONG_ARGUMENTS.contains(answer.getErrorCode())) {
                throw answer;
            }
        }
    }

    private static String value(Statement statement, String query) throws SQLException {
        try (ResultSet rows = statement.executeQuery(query)) {
            return rows.next() ? rows.getString(1) : "";
        }
    }

    private CommandFailure explain(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        // A driver quotes a URL that it cannot parse, with its options.
        String message = "Cannot use " + url.withoutOptions() + ": "
                + String.valueOf(failure.getMessage()).replaceAll("\\?\\S+", "").replaceAll("\\s+", " ");
        if (state.startsWith("28") || failure.getErrorCode() == DATABASE_DENIED) {
            return ExitCode.DENIED.failure(
                    message + ". Check the user's rights and " + ApplicationOptions.PASSWORD_VARIABLE + ".");
        }
        return (state.startsWith("08") ? ExitCode.UNAVAILABLE : ExitCode.FAILED).failure(message);
    }
}
