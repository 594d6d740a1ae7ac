package io.reprise.broker.it.shared;

import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/** Fails the statement that the order {@link Shop#RETRIES} repeats, from a competing transaction. */
enum StatementFailure {
    DEADLOCK("UPDATE shop.stock SET taken = taken + 1 WHERE id = 1"),
    /** Error 1020 of snapshot isolation. */
    CHANGED_ROW("COMMIT"),
    LOST_CONNECTION("KILL CONNECTION {id}");

    private final String cause;

    StatementFailure(String cause) {
        this.cause = cause;
    }

    /** @param order starts the order, and does not wait for it */
    void provoke(EmbeddedMariaDb database, Runnable order) throws SQLException {
        try (Connection competitor = database.connect();
                Statement statement = competitor.createStatement()) {
            competitor.setAutoCommit(false);
            competitor.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            // In a deadlock, InnoDB rolls back the transaction that has changed fewer rows.
            statement.execute("UPDATE shop.stock SET taken = taken + 1 WHERE id >= 2");
            order.run();
            long id = await().atMost(Duration.ofMinutes(1))
                    .until(() -> waitingConnection(statement), found -> found != 0);
            statement.execute(cause.replace("{id}", Long.toString(id)));
            competitor.rollback();
        }
    }

    private static long waitingConnection(Statement statement) throws SQLException {
        try (ResultSet found = statement.executeQuery(
                "SELECT id FROM information_schema.processlist WHERE info = '" + Shop.CONTENDED_UPDATE + "'")) {
            return found.next() ? found.getLong(1) : 0;
        }
    }
}
