package io.reprise.broker.engine.store;

import io.reprise.broker.model.spi.management.DatabaseLatency;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;

/** Times round trips and commits. Each transaction inserts a row and deletes it, so it is flushed and changes nothing. Stateless. */
final class LatencyProbe {
    private static final int SAMPLES = 7;

    /** Keeps a status command quick while the database is locked. The next borrower sets its own time-out. */
    private static final int ANSWER_TIMEOUT_MILLIS = 3_000;

    private LatencyProbe() {}

    static DatabaseLatency measure(DataSource dataSource) throws SQLException {
        Connection connection = dataSource.getConnection();
        try {
            connection.setNetworkTimeout(Runnable::run, ANSWER_TIMEOUT_MILLIS);
            DatabaseLatency latency = measure(connection);
            connection.close();
            return latency;
        } catch (SQLException | RuntimeException failure) {
            Connections.discard(connection);
            throw failure;
        }
    }

    private static DatabaseLatency measure(Connection connection) throws SQLException {
        String noVpn = "'*" + ThreadLocalRandom.current().nextLong() + "'";
        long[] roundTrips = new long[SAMPLES];
        long[] commits = new long[SAMPLES];
        try (Statement statement = connection.createStatement()) {
            for (int i = 0; i < SAMPLES; i++) {
                statement.execute("START TRANSACTION");
                statement.execute("INSERT INTO commit_slot_key (vpn, secret) VALUES (" + noVpn + ", '')");
                statement.execute("DELETE FROM commit_slot_key WHERE vpn = " + noVpn);
                roundTrips[i] = nanos(statement, "DO 1");
                commits[i] = nanos(statement, "COMMIT");
            }
        }
        long roundTrip = median(roundTrips);
        return new DatabaseLatency(
                Duration.ofNanos(roundTrip), Duration.ofNanos(Math.max(0, median(commits) - roundTrip)));
    }

    private static long nanos(Statement statement, String sql) throws SQLException {
        long start = System.nanoTime();
        statement.execute(sql);
        return System.nanoTime() - start;
    }

    private static long median(long[] values) {
        Arrays.sort(values);
        return values[values.length / 2];
    }
}
