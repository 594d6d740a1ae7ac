package io.reprise.broker.engine.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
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
            List<Row> rows = new ArrayList<>();
            while (result.next()) {
                rows.add(new Row(result.getString(1), result.getString(2), result.getString(3)));
            }
            return rows;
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
