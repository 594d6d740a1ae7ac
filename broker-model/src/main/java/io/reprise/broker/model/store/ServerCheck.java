package io.reprise.broker.model.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks all database settings at start-up, and afterwards those that affect durability [LOG.md L1, L9]. The installer
 * applies the same checks.
 */
public final class ServerCheck {
    /** A condition in SQL. The variable is a flag or a word, depending on MariaDB's version. */
    public static final String IS_READ_ONLY = "CONCAT(@@global.read_only) NOT IN ('0', 'OFF')";

    private static final int NO_SUCH_TABLE = 1146;

    /** A commit's row has up to 1 MB, or more for a single large message. A chunk of a large body has 1 MiB. */
    private static final long MIN_PACKET_BYTES = 4L << 20;

    private static final long RECOMMENDED_REDO_LOG_BYTES = 1_000_000_000L;
    private static final Pattern VERSION = Pattern.compile("(\\d+)\\.(\\d+).*MariaDB.*", Pattern.CASE_INSENSITIVE);
    private static final Pattern FAILOVER_URL =
            Pattern.compile("jdbc:mariadb:(sequential|replication|loadbalance|load-balance-read):.*");

    private final Map<String, String> variables = new HashMap<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private ServerCheck(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("""
                        SHOW GLOBAL VARIABLES WHERE Variable_name IN ('version', 'innodb_flush_log_at_trx_commit', 'log_bin',
                        'sync_binlog', 'binlog_format', 'max_allowed_packet', 'innodb_log_file_size', 'wsrep_on',
                          'binlog_storage_engine', 'wsrep_node_name',
                          'rpl_semi_sync_master_enabled', 'rpl_semi_sync_master_wait_point')""")) {
            while (rows.next()) {
                variables.put(rows.getString(1).toLowerCase(Locale.ROOT), rows.getString(2));
            }
        }
    }

    /**
     * Runs all checks.
     *
     * @return warnings about settings that are slow or risky, but allowed
     * @throws BrokerException listing each setting that could lose messages, with its actual and allowed values
     */
    public static List<String> run(Connection connection) throws SQLException {
        ServerCheck check = checkAll(connection);
        if (!check.problems.isEmpty()) {
            throw new BrokerException(ErrorCode.BAD_DATABASE_SETTINGS, String.join("; ", check.problems));
        }
        return List.copyOf(check.warnings);
    }

    /** Returns the problems for which {@link #run} would throw, followed by its warnings. */
    public static List<String> findings(Connection connection) throws SQLException {
        ServerCheck check = checkAll(connection);
        return Stream.concat(check.problems.stream(), check.warnings.stream()).toList();
    }

    private static ServerCheck checkAll(Connection connection) throws SQLException {
        ServerCheck check = new ServerCheck(connection);
        check.checkVersion();
        check.checkDurability();
        check.checkSizes();
        check.checkReplication();
        check.checkStorageEngine(connection);
        check.checkDriver(connection.getMetaData());
        return check;
    }

    public static boolean isGalera(Connection connection) throws SQLException {
        return new ServerCheck(connection).isOn("wsrep_on");
    }

    /** Whether the server confirms a commit only when a replica has it. */
    public static boolean isSemiSynchronous(Connection connection) throws SQLException {
        return new ServerCheck(connection).isOn("rpl_semi_sync_master_enabled");
    }

    /** Fails if the connection leads to a Galera member whose settings would have prevented the start. */
    public static void requireSafeMember(Connection connection) throws SQLException {
        ServerCheck check = new ServerCheck(connection);
        check.checkVersion();
        check.checkDurability();
        check.checkSizes();
        check.checkGaleraMode(true);
        if (!check.problems.isEmpty()) {
            throw new SQLException("Galera member '" + check.value("wsrep_node_name") + "' is refused: "
                    + String.join("; ", check.problems));
        }
    }

    /** Returns the settings with which a crash could lose commits; empty if there are none. */
    public static String durabilityProblems(Connection connection, boolean galera) throws SQLException {
        ServerCheck check = new ServerCheck(connection);
        check.checkDurability();
        check.checkGaleraMode(galera);
        return String.join("; ", check.problems);
    }

    /** Fails on a read-only server. Privileged users are exempt from {@code read_only}, so an empty update decides. */
    public static void requireWritable(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet readOnly = statement.executeQuery("SELECT " + IS_READ_ONLY)) {
            if (readOnly.next() && readOnly.getBoolean(1)) {
                statement.execute("SET STATEMENT lock_wait_timeout = 1 FOR UPDATE vpn_owner SET touch = 0 WHERE FALSE");
            }
        } catch (SQLException failure) {
            // In an empty schema, the first migration decides.
            if (failure.getErrorCode() != NO_SUCH_TABLE) {
                throw failure;
            }
        }
    }

    private void checkVersion() {
        Matcher version = VERSION.matcher(value("version"));
        if (!version.matches()
                || Integer.parseInt(version.group(1)) * 100 + Integer.parseInt(version.group(2)) < 10 * 100 + 11) {
            addProblem("version", value("version"), "MariaDB 10.11 or later");
        }
    }

    private void checkDurability() {
        if (!value("innodb_flush_log_at_trx_commit").equals("1")) {
            addProblem("innodb_flush_log_at_trx_commit", value("innodb_flush_log_at_trx_commit"), "1");
        }
        if (isOn("log_bin")) {
            if (!hasBinaryLogInInnoDb() && !value("sync_binlog").equals("1")) {
                addProblem("sync_binlog", value("sync_binlog"), "1 while log_bin is on");
            }
            if (value("binlog_format").equals("STATEMENT")) {
                addProblem("binlog_format", "STATEMENT", "ROW or MIXED");
            }
        }
    }

    /** From MariaDB 12.3 on. InnoDB's flush then covers the binary log, and {@code sync_binlog} has no effect. */
    private boolean hasBinaryLogInInnoDb() {
        return isOn("log_bin") && value("binlog_storage_engine").equalsIgnoreCase("innodb");
    }

    private void checkReplication() {
        if (hasBinaryLogInInnoDb()) {
            warnings.add(
                    "binlog_storage_engine = innodb is untested, and rules out Galera and these procedures of docs/backup.md: "
                            + "surviving the loss of the primary (no semi-synchronous replication), a switchover with prepared XA transactions "
                            + "(they are not replicated), and point-in-time recovery as printed (no file offsets)");
        }
        if (isOn("rpl_semi_sync_master_enabled")
                && value("rpl_semi_sync_master_wait_point").equals("AFTER_COMMIT")) {
            warnings.add(
                    "rpl_semi_sync_master_wait_point = AFTER_COMMIT: other sessions see a commit before the replica has it, and waiting connections pile up while the replica is away. Use AFTER_SYNC");
        }
    }

    private void checkSizes() {
        if (number("max_allowed_packet") < MIN_PACKET_BYTES) {
            addProblem("max_allowed_packet", value("max_allowed_packet"), "at least " + MIN_PACKET_BYTES);
        }
        if (number("innodb_log_file_size") < RECOMMENDED_REDO_LOG_BYTES) {
            warnings.add("innodb_log_file_size = " + value("innodb_log_file_size")
                    + ": below 1 GB the slowest commits take several times as long");
        }
    }

    /**
     * The ownership mechanism is chosen at start-up, and a Galera member with replication switched off would not
     * replicate its commits.
     */
    private void checkGaleraMode(boolean galera) {
        if (isOn("wsrep_on") != galera) {
            addProblem("wsrep_on", value("wsrep_on"), (galera ? "ON" : "OFF") + ", as when the broker started");
        }
    }

    private void checkStorageEngine(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT support FROM information_schema.engines WHERE engine = 'InnoDB'")) {
            String support = rows.next() ? rows.getString(1) : "NO";
            if (!support.equals("YES") && !support.equals("DEFAULT")) {
                addProblem("storage engine InnoDB", support, "YES");
            }
        }
    }

    private void checkDriver(DatabaseMetaData driver) throws SQLException {
        if (!driver.getDriverName().contains("MariaDB")) {
            addProblem("JDBC driver", driver.getDriverName(), "MariaDB Connector/J");
            return;
        }
        String url = driver.getURL();
        if (FAILOVER_URL.matcher(url).matches()) {
            addProblem(
                    "JDBC URL",
                    url,
                    "one server, without the driver's failover"
                            + (isOn("wsrep_on") ? ", or a plain list of members (jdbc:mariadb://a,b,c/reprise)" : ""));
        }
        if (isOn("wsrep_on") && !url.contains("galeraAllowedState=")) {
            warnings.add(
                    "galeraAllowedState=2,4 is missing from the JDBC URL: the driver will keep connecting to a Galera member that has lost its cluster");
        }
        if (url.contains("transactionReplay=true")) {
            addProblem("transactionReplay", "true", "false, because the broker retries statements itself");
        }
        if (!url.contains("useServerPrepStmts=true")) {
            warnings.add(
                    "useServerPrepStmts is not true in the JDBC URL: entries are sent as text, several times slower");
        }
    }

    private void addProblem(String setting, String actual, String allowed) {
        problems.add(setting + " = " + actual + ", allowed: " + allowed);
    }

    private boolean isOn(String variable) {
        return value(variable).equals("ON") || value(variable).equals("1");
    }

    private long number(String variable) {
        String value = value(variable);
        return value.isEmpty() ? 0 : Long.parseLong(value);
    }

    private String value(String variable) {
        return variables.getOrDefault(variable, "");
    }
}
