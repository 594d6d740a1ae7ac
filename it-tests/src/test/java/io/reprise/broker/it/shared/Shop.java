package io.reprise.broker.it.shared;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Statement;
import java.util.UUID;
import javax.sql.DataSource;

/** The shared parts of an ordinary application. For each order it writes one row, whose table has no key on the order, and sends one message. */
public final class Shop {
    static final String OUT = "shop-out";
    static final String FACTORY = "java:/jms/RepriseConnectionFactory";
    static final String LOCAL = "java:jboss/datasources/Local";
    static final String XA = "java:jboss/datasources/Xa";
    static final String UNGRANTED = "java:jboss/datasources/Ungranted";
    static final String FAILOVER = "java:jboss/datasources/Failover";
    static final String AGROAL = "java:jboss/datasources/Agroal";
    static final String XA_FAILOVER = "java:jboss/datasources/XaFailover";

    /** An order that writes its row, repeats a failed {@link #CONTENDED_UPDATE}, and writes the row {@link #SECOND_ROW}. */
    static final String RETRIES = "retries";

    /** An order that writes its row, commits implicitly, and writes the row {@link #SECOND_ROW}. */
    static final String TRUNCATES = "truncates";

    /** An order that writes its row, catches a duplicate key, and writes the row {@link #SECOND_ROW}. */
    static final String UPSERTS = "upserts";

    static final String SECOND_ROW = "second row";
    static final String CONTENDED_UPDATE = "UPDATE stock SET taken = taken + 1 WHERE id = 2";

    private Shop() {}

    @Entity
    @Table(name = "orders")
    public static class Order {
        @Id
        public String id = UUID.randomUUID().toString();

        public String name = "";
    }

    static void insert(DataSource database, String name) throws SQLException {
        try (Connection connection = database.getConnection()) {
            insert(connection, name);
        }
    }

    static void insert(Connection connection, String name) throws SQLException {
        insertRow(connection, name);
        if (name.equals(RETRIES)) {
            execute(connection, "UPDATE stock SET taken = taken + 1 WHERE id = 1");
            try {
                execute(connection, CONTENDED_UPDATE);
            } catch (SQLException repeatable) {
                execute(connection, CONTENDED_UPDATE);
            }
            insertRow(connection, SECOND_ROW);
        } else if (name.equals(UPSERTS)) {
            try {
                execute(connection, "INSERT INTO stock VALUES (1, 1)");
            } catch (SQLIntegrityConstraintViolationException exists) {
                insertRow(connection, SECOND_ROW);
            }
        } else if (name.equals(TRUNCATES)) {
            execute(connection, "TRUNCATE scratch");
            insertRow(connection, SECOND_ROW);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static void insertRow(Connection connection, String name) throws SQLException {
        try (PreparedStatement count = connection.prepareStatement("SELECT COUNT(*) FROM orders");
                ResultSet snapshot = count.executeQuery();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO orders VALUES (UUID(), ?)")) {
            snapshot.next();
            insert.setString(1, name);
            insert.executeUpdate();
        }
    }

    static void send(ConnectionFactory factory, String name) {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue(OUT), name.equals("large") ? name.repeat(600_000) : name);
        }
    }
}
