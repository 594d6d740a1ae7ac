package io.reprise.broker.engine.store;

import com.zaxxer.hikari.HikariDataSource;
import io.reprise.broker.engine.fixture.BrokerNode;
import java.sql.Connection;
import java.sql.SQLException;

/** Pings each connection that it lends, like the datasource that the set-up script of every release creates. */
final class PingingPool extends HikariDataSource {

    /** Connects as {@link BrokerNode#USER}. */
    PingingPool(String url, int size) {
        setJdbcUrl(url + "?useServerPrepStmts=true");
        setUsername(BrokerNode.USER);
        setPassword(BrokerNode.USER);
        setMaximumPoolSize(size);
        setMinimumIdle(0);
        setTransactionIsolation("TRANSACTION_READ_COMMITTED");
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = super.getConnection();
        while (!connection.isValid(0)) {
            evictConnection(connection);
            connection = super.getConnection();
        }
        return connection;
    }
}
