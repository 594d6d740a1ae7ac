package io.reprise.broker.it.suite;

import io.reprise.broker.it.database.ExistingMariaDb;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** A schema on this JVM's shared MariaDB server. It is deleted when the JVM exits. */
public record TestSchema(String jdbcUrl, String user, String password) {

    /** Creates an empty schema. */
    public static TestSchema create() {
        int port = SharedDatabase.existing()
                .map(ExistingMariaDb::localPort)
                .orElseGet(() -> SharedDatabase.server().port());
        String name = SharedDatabase.newSchema();
        BrokerDatabase login = BrokerDatabase.embedded(name);
        return new TestSchema("jdbc:mariadb://127.0.0.1:" + port + "/" + name, login.user(), login.password());
    }

    public Connection connect() throws SQLException {
        return DriverManager.getConnection(jdbcUrl, user, password);
    }

    public void execute(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the first column of each row that the query selects. */
    public List<String> column(String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }
}
