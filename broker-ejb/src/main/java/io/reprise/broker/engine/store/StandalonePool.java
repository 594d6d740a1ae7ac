package io.reprise.broker.engine.store;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.reprise.broker.model.error.BrokerException;
import javax.sql.DataSource;

/**
 * The connection pool for a broker outside an application server; inside one, this class is never loaded. It sets the
 * driver properties that a server's datasource must otherwise declare [LOG.md L1].
 */
final class StandalonePool {

    private static final long BORROW_TIMEOUT_MILLIS = 5_000;
    private static final int CONNECT_TIMEOUT_MILLIS = 4_000;

    private final HikariDataSource pool;

    private StandalonePool(HikariDataSource pool) {
        this.pool = pool;
    }

    /**
     * @throws BrokerException if the first connection cannot be opened
     */
    static StandalonePool open(String jdbcUrl, String user, String password, DatabaseOptions options) {
        HikariConfig config = new HikariConfig();
        config.setPoolName("reprise");
        config.setJdbcUrl(jdbcUrl);
        config.setUsername(user);
        config.setPassword(password);
        config.setMaximumPoolSize(PoolSize.configured());
        config.setMinimumIdle(1);
        // Otherwise each borrower sets the level, and the pool resets it, with a round trip each.
        config.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
        config.setConnectionTimeout(BORROW_TIMEOUT_MILLIS);
        // Connect once immediately, so that a wrong password or an unreachable server is reported with its own error.
        config.setInitializationFailTimeout(1);
        config.addDataSourceProperty("useServerPrepStmts", "true");
        config.addDataSourceProperty("tcpKeepAlive", "true");
        config.addDataSourceProperty("connectTimeout", String.valueOf(CONNECT_TIMEOUT_MILLIS));
        config.addDataSourceProperty(
                "socketTimeout", String.valueOf(options.answerTimeout().toMillis()));
        try {
            return new StandalonePool(new HikariDataSource(config));
        } catch (RuntimeException failure) {
            throw DatabaseFailures.translate(failure);
        }
    }

    DataSource dataSource() {
        return pool;
    }

    PoolSize size() {
        return new PoolSize(pool.getMaximumPoolSize(), false);
    }

    void close() {
        pool.close();
    }
}
