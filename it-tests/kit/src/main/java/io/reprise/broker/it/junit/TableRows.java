package io.reprise.broker.it.junit;

import java.sql.Blob;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The rows of one table as text, read through plain JDBC.
 *
 * @param columns those of the primary key come first
 * @param rows each with its values by column
 */
record TableRows(String table, List<String> columns, List<Map<String, String>> rows) {
    private static final int MAX_ROWS = 100_000;
    private static final int MAX_SHOWN_CHARS = 80;

    /** Reads all tables of the connection's schema, by name. */
    static Map<String, TableRows> readAll(RestorableDatabase database) {
        Map<String, TableRows> tables = new TreeMap<>();
        try (Connection connection = database.connect();
                ResultSet names = connection
                        .getMetaData()
                        .getTables(connection.getCatalog(), connection.getSchema(), "%", new String[] {
                            "TABLE", "SYSTEM VERSIONED"
                        })) {
            while (names.next()) {
                String table = names.getString("TABLE_NAME");
                tables.put(table, read(connection, table));
            }
        } catch (SQLException e) {
            throw TestDatabase.failure("Reading the application's tables", e);
        }
        return tables;
    }

    private static TableRows read(Connection connection, String table) throws SQLException {
        Set<String> columns = primaryKey(connection, table);
        String quote = connection.getMetaData().getIdentifierQuoteString();
        List<Map<String, String>> rows = new ArrayList<>();
        try (Statement query = connection.createStatement()) {
            query.setMaxRows(MAX_ROWS + 1);
            ResultSet result =
                    query.executeQuery("SELECT * FROM " + quote + table.replace(quote, quote + quote) + quote);
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                columns.add(result.getMetaData().getColumnLabel(i));
            }
            while (result.next()) {
                Map<String, String> row = new HashMap<>();
                for (String column : columns) {
                    row.put(column, text(result, column));
                }
                rows.add(row);
            }
        }
        if (rows.size() > MAX_ROWS) {
            throw new IllegalStateException(
                    "A rehearsal compares at most " + MAX_ROWS + " rows of a table, and " + table + " has more");
        }
        return new TableRows(table, List.copyOf(columns), rows);
    }

    private static Set<String> primaryKey(Connection connection, String table) throws SQLException {
        Set<String> columns = new LinkedHashSet<>();
        try (ResultSet key =
                connection.getMetaData().getPrimaryKeys(connection.getCatalog(), connection.getSchema(), table)) {
            while (key.next()) {
                columns.add(key.getString("COLUMN_NAME"));
            }
        }
        return columns;
    }

    private static String text(ResultSet row, String column) throws SQLException {
        Object value = row.getObject(column);
        if (value == null) {
            return "NULL";
        }
        return value instanceof byte[] || value instanceof Blob
                ? "0x" + HexFormat.of().formatHex(row.getBytes(column))
                : "'" + row.getString(column) + "'";
    }

    /** @param isIgnored tests {@code table} and {@code table.column} */
    static List<String> differences(
            Map<String, TableRows> original, Map<String, TableRows> recovered, Predicate<String> isIgnored) {
        List<String> differences = new ArrayList<>();
        original.forEach((table, before) -> {
            TableRows after = recovered.get(table);
            if (!isIgnored.test(table)) {
                differences.addAll(
                        after == null
                                ? List.of(table + ": the table is missing")
                                : before.differencesTo(after, column -> isIgnored.test(table + "." + column)));
            }
        });
        return differences;
    }

    /**
     * Describes each column that differs. Rows cannot be paired by their key, because a generated key may itself differ. So the columns are
     * taken one by one, and each must agree in combination with those that have agreed so far.
     */
    private List<String> differencesTo(TableRows recovered, Predicate<String> isIgnored) {
        if (rows.size() != recovered.rows.size()) {
            return List.of(table + ": " + rows.size() + " rows became " + recovered.rows.size());
        }
        List<String> differences = new ArrayList<>();
        List<String> agreeing = new ArrayList<>();
        for (String column : columns.stream().filter(isIgnored.negate()).toList()) {
            agreeing.add(column);
            String[][] before = sortedValues(agreeing);
            String[][] after = recovered.sortedValues(agreeing);
            int row = Arrays.mismatch(before, after, Arrays::compare);
            if (row >= 0) {
                int last = agreeing.size() - 1;
                differences.add(table + "." + column + ": " + shortened(before[row][last]) + " became "
                        + shortened(after[row][last])
                        + (last == 0 ? "" : " where " + agreeing.get(0) + " = " + shortened(before[row][0])));
                agreeing.remove(last);
            }
        }
        return differences;
    }

    private String[][] sortedValues(List<String> chosen) {
        return rows.stream()
                .map(row -> chosen.stream()
                        .map(column -> row.getOrDefault(column, "nothing"))
                        .toArray(String[]::new))
                .sorted(Arrays::compare)
                .toArray(String[][]::new);
    }

    private static String shortened(String value) {
        return value.length() > MAX_SHOWN_CHARS ? value.substring(0, MAX_SHOWN_CHARS) + "…" : value;
    }
}
