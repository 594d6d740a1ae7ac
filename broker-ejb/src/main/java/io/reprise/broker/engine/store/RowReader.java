package io.reprise.broker.engine.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Maps the current row of a result. */
interface RowReader<T> {
    T read(ResultSet row) throws SQLException;

    default List<T> readAll(ResultSet result) throws SQLException {
        List<T> rows = new ArrayList<>();
        while (result.next()) {
            rows.add(read(result));
        }
        return rows;
    }
}
