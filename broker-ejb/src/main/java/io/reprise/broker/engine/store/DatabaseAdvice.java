package io.reprise.broker.engine.store;

import io.reprise.broker.model.spi.management.AdviceCode;
import io.reprise.broker.model.spi.management.Checklist.Report;
import io.reprise.broker.model.store.ServerCheck;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Compares MariaDB's present settings with the production checklist. It needs no privilege. */
record DatabaseAdvice(Connection connection, Report report) {
    private static final String SUBJECT = "MariaDB";
    private static final String OLD_CONNECTIONS =
            "The broker's connections are older than the change of binlog_row_image "
                    + "or binlog_annotate_row_events, so the binary log still gets each message body more than once. Restart "
                    + "WildFly to open new ones.";
    private static final Duration MIN_REPLICA_TIMEOUT = Duration.ofMinutes(1);
    private static final Pattern WRITES_WHEN_READ_ONLY =
            Pattern.compile("GRANT [A-Z_, ]*(ALL PRIVILEGES|READ_ONLY ADMIN)[A-Z_, ]* ON \\*\\.\\* ");

    /** @param pooled the connections that the brokers of all nodes may open */
    void check(long pooled) throws SQLException {
        ServerCheck.findings(connection)
                .forEach(finding -> report.add(AdviceCode.DATABASE_SETTING, SUBJECT, finding + "."));
        long allowed = number("max_connections");
        if (allowed <= pooled) {
            report.add(
                    AdviceCode.TOO_FEW_CONNECTIONS,
                    SUBJECT,
                    "max_connections is " + allowed + ", and the broker alone may open " + pooled + ".");
        }
        if (ServerCheck.isGalera(connection)) {
            return;
        }
        if (SessionSettings.repeatsBodies(connection, "session")) {
            boolean serverWide = SessionSettings.repeatsBodies(connection, "global");
            report.add(
                    AdviceCode.DATABASE_SETTING,
                    SUBJECT,
                    serverWide ? SessionSettings.REPEATED_BODIES + "." : OLD_CONNECTIONS);
        }
        replicationGap().ifPresent(gap -> report.add(AdviceCode.NO_REPLICA, SUBJECT, gap));
        if (number("log_bin") == 1
                && lastColumn("SHOW GRANTS").stream().anyMatch(WRITES_WHEN_READ_ONLY.asPredicate())) {
            report.add(
                    AdviceCode.READ_ONLY_ADMIN,
                    SUBJECT,
                    "After a switchover, the broker's user could still write to the old primary.");
        }
    }

    private Optional<String> replicationGap() throws SQLException {
        if (!ServerCheck.isSemiSynchronous(connection)) {
            return Optional.of("Semi-synchronous replication is off.");
        }
        if (hasStatus("Rpl_semi_sync_master_status", "OFF") || hasStatus("Rpl_semi_sync_master_clients", "0")) {
            return Optional.of("No replica confirms the commits at present.");
        }
        long timeoutMillis = number("rpl_semi_sync_master_timeout");
        return timeoutMillis < MIN_REPLICA_TIMEOUT.toMillis()
                ? Optional.of("It continues without its replica after " + timeoutMillis
                        + " ms (rpl_semi_sync_master_timeout).")
                : Optional.empty();
    }

    private boolean hasStatus(String name, String value) throws SQLException {
        return lastColumn("SHOW GLOBAL STATUS LIKE '" + name + "'").contains(value);
    }

    /** An unsigned variable can exceed a {@code long}. */
    private long number(String variable) throws SQLException {
        return (long) Double.parseDouble(
                lastColumn("SELECT @@global." + variable + " + 0").get(0));
    }

    private List<String> lastColumn(String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(rows.getMetaData().getColumnCount()));
            }
        }
        return values;
    }
}
