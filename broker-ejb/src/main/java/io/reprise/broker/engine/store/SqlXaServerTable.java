package io.reprise.broker.engine.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/** The table {@code xa_server}. Its writes are not fenced, because they come from every server, and not only from a VPN's owner. */
record SqlXaServerTable(DataSource dataSource) implements XaServerTable {
    @Override
    public List<Row> all() {
        try (Connection connection = dataSource.getConnection();
                PreparedStatement query =
                        connection.prepareStatement("SELECT transaction_node_id, vpn, node FROM xa_server");
                ResultSet result = query.executeQuery()) {
            RowReader<Row> reader = row -> new Row(row.getString(1), row.getString(2), row.getString(3));
            return reader.readAll(result);
        } catch (SQLException failure) {
            throw DatabaseFailures.toBrokerException(failure);
        }
    }

    @Override
    public void put(Row row) {
        write("REPLACE INTO xa_server (transaction_node_id, vpn, node) VALUES (?, ?, ?)", row);
    }

    @Override
    public void delete(Row row) {
        write("DELETE FROM xa_server WHERE transaction_node_id = ? AND vpn = ? AND node = ?", row);
    }

    private void write(String sql, Row row) {
        try (Connection connection = dataSource.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, row.transactionNodeId());
            statement.setString(2, row.vpnName());
            statement.setString(3, row.node());
            statement.executeUpdate();
        } catch (SQLException failure) {
            throw DatabaseFailures.toBrokerException(failure);
        }
    }
}
