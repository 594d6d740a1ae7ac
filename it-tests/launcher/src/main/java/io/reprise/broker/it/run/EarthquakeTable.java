package io.reprise.broker.it.run;

import static io.reprise.broker.it.demo.EarthquakeRecorder.TABLE;

import io.reprise.broker.it.suite.BrokerDatabase;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/** The table that the demonstration destroys and recovers. Its backup is a second table, so that no dump program is needed. */
record EarthquakeTable(BrokerDatabase database) {

    private static final String BACKUP = TABLE + "_backup";

    void create() {
        remove();
        execute("CREATE TABLE " + TABLE + " (id BIGINT AUTO_INCREMENT PRIMARY KEY, event VARCHAR(500) NOT NULL)");
    }

    void backUp() {
        execute("CREATE TABLE " + BACKUP + " LIKE " + TABLE);
        execute("INSERT INTO " + BACKUP + " SELECT * FROM " + TABLE);
    }

    void destroy() {
        execute("DROP TABLE " + TABLE);
    }

    void restore() {
        execute("RENAME TABLE " + BACKUP + " TO " + TABLE);
    }

    void remove() {
        execute("DROP TABLE IF EXISTS " + TABLE + ", " + BACKUP);
    }

    long rows() {
        return execute("SELECT COUNT(*) FROM " + TABLE);
    }

    long distinctEvents() {
        return execute("SELECT COUNT(DISTINCT event) FROM " + TABLE);
    }

    /** Returns the first value that the statement selects, or 0. */
    private long execute(String sql) {
        try (Connection connection = DriverManager.getConnection(database.url(), database.user(), database.password());
                Statement statement = connection.createStatement()) {
            return statement.execute(sql) && statement.getResultSet().next()
                    ? statement.getResultSet().getLong(1)
                    : 0;
        } catch (SQLException failure) {
            throw new IllegalStateException("The database refused: " + sql, failure);
        }
    }
}
