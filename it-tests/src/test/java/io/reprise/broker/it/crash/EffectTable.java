package io.reprise.broker.it.crash;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Writes a row for each processed message. The table has no unique key, so that duplicate processing is visible. */
@ApplicationScoped
public class EffectTable {

    static final String SENT = "sent";

    static final String CREATE = """
            CREATE TABLE effect (
                publisher VARCHAR(40) NOT NULL,
                number INT NOT NULL,
                step VARCHAR(10) NOT NULL,
                deliveries INT NOT NULL,
                node VARCHAR(255) NOT NULL,
              written BIGINT NOT NULL,
              KEY (node, step, written),
              KEY (publisher)
            )
            """;

    private static final String INSERT =
            "INSERT INTO effect (publisher, number, step, deliveries, node, written) VALUES (?, ?, ?, ?, ?, ?)";

    @Resource(lookup = "java:jboss/datasources/CrashXa")
    private DataSource twoPhase;

    @Resource(lookup = "java:jboss/datasources/CrashLast")
    private DataSource lastResource;

    /** Adds the row for a delivery to a bean. */
    void add(Message delivered, String step) {
        try {
            add(LoadMessage.of(delivered), step, delivered.getIntProperty("JMSXDeliveryCount"));
        } catch (JMSException failure) {
            throw new IllegalStateException(failure);
        }
    }

    void add(LoadMessage message, String step, int deliveries) {
        add(message.lastResource() ? lastResource : twoPhase, message.publisher(), message.number(), step, deliveries);
    }

    /** Adds a publisher's own row for a message that it sends in the same transaction. */
    void addSent(String publisher, int number) {
        add(twoPhase, publisher, number, SENT, 0);
    }

    private static void add(DataSource source, String publisher, int number, String step, int deliveries) {
        try (Connection connection = source.getConnection();
                PreparedStatement insert = connection.prepareStatement(INSERT)) {
            insert.setString(1, publisher);
            insert.setInt(2, number);
            insert.setString(3, step);
            insert.setInt(4, deliveries);
            insert.setString(5, System.getProperty("jboss.node.name"));
            insert.setLong(6, System.currentTimeMillis());
            insert.executeUpdate();
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
