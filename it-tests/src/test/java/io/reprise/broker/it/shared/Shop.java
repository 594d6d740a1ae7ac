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
import java.util.UUID;
import javax.sql.DataSource;

/** The shared parts of an ordinary application. For each order it writes one row, whose table has no key on the order, and sends one message. */
public final class Shop {
    static final String OUT = "shop-out";
    static final String FACTORY = "java:/jms/RepriseConnectionFactory";
    static final String LOCAL = "java:jboss/datasources/Local";
    static final String XA = "java:jboss/datasources/Xa";
    static final String UNGRANTED = "java:jboss/datasources/Ungranted";

    private Shop() {}

    @Entity
    @Table(name = "orders")
    public static class Order {
        @Id
        public String id = UUID.randomUUID().toString();

        public String name = "";
    }

    static void insert(DataSource database, String name) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement count = connection.prepareStatement("SELECT COUNT(*) FROM orders");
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
