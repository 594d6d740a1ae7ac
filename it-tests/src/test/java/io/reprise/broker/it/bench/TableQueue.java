package io.reprise.broker.it.bench;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import javax.sql.DataSource;

/**
 * A plain table that is used as a queue, for one measurement. Its workers do the work of {@link InsertingBean} in local
 * transactions. Each thread keeps its connection and statements.
 */
final class TableQueue {
    /** Separate from the beans' datasource, so that the workers' session settings never reach a bean. */
    static final String DATASOURCE = "Jobs";

    static final String CREATE = "CREATE TABLE orders.job (id BIGINT AUTO_INCREMENT PRIMARY KEY, body BLOB NOT NULL)";

    private static final String TAKE =
            "SELECT id, body FROM orders.job WHERE id > ? ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED";
    private static final int TAKES_PER_SCAN = 100;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private final DataSource database;
    private final int bodyBytes;
    private volatile boolean stopped;

    TableQueue(DataSource database, int bodyBytes) {
        this.database = database;
        this.bodyBytes = bodyBytes;
    }

    /** Returns a sender that commits each row on its own. */
    Load.Step sender() throws SQLException {
        Connection connection = connect();
        PreparedStatement insert = connection.prepareStatement("INSERT INTO orders.job (body) VALUES (?)");
        byte[] body = new byte[bodyBytes];
        return new Load.Step() {
            @Override
            public int run() throws SQLException {
                insert.setBytes(1, body);
                return insert.executeUpdate();
            }

            @Override
            public void close() throws SQLException {
                try (connection) {
                    insert.close();
                }
            }
        };
    }

    /** Runs a measurement while workers empty the table. Fails if a worker has failed. */
    LoadResult withWorkers(int count, ThreadFactory threads, Callable<LoadResult> measurement) throws Exception {
        List<FutureTask<?>> workers = new ArrayList<>();
        try {
            while (workers.size() < count) {
                FutureTask<?> worker = new FutureTask<>(() -> {
                    work();
                    return null;
                });
                threads.newThread(worker).start();
                workers.add(worker);
            }
            return measurement.call();
        } finally {
            stopped = true;
            for (FutureTask<?> worker : workers) {
                worker.get();
            }
        }
    }

    /**
     * A worker searches from its last row, because InnoDB reads deleted rows until it has purged them. It regularly
     * starts from the beginning, to find rows that were committed late.
     */
    private void work() throws SQLException, InterruptedException {
        try (Connection connection = connect();
                PreparedStatement take = connection.prepareStatement(TAKE);
                PreparedStatement insert = connection.prepareStatement(InsertingBean.INSERT);
                PreparedStatement delete = connection.prepareStatement("DELETE FROM orders.job WHERE id = ?")) {
            connection.setAutoCommit(false);
            long id = 0;
            for (int takes = 0; !stopped; takes++) {
                id = takeAfter(take, takes % TAKES_PER_SCAN == 0 ? 0 : id);
                if (id == 0) {
                    connection.commit();
                    Thread.sleep(POLL_INTERVAL.toMillis());
                } else {
                    update(insert, System.currentTimeMillis());
                    update(delete, id);
                    connection.commit();
                    ReceiveCounter.INSTANCE.add();
                }
            }
        }
    }

    /** Like the broker's connections, these take no gap locks and write each body to the binary log once. */
    private Connection connect() throws SQLException {
        Connection connection = database.getConnection();
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET SESSION binlog_row_image = 'MINIMAL', binlog_annotate_row_events = OFF");
        }
        return connection;
    }

    /** Locks the next free row, and returns its id, or 0 if there is none. */
    private static long takeAfter(PreparedStatement take, long id) throws SQLException {
        take.setLong(1, id);
        try (ResultSet row = take.executeQuery()) {
            return row.next() ? row.getLong(1) : 0;
        }
    }

    private static void update(PreparedStatement statement, long parameter) throws SQLException {
        statement.setLong(1, parameter);
        statement.executeUpdate();
    }
}
