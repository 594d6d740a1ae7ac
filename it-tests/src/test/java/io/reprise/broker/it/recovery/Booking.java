package io.reprise.broker.it.recovery;

import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** The beans' work. It is not idempotent, takes varying time, and fails once for some orders and always for others. */
final class Booking {

    private Booking() {}

    static boolean alwaysFails(int order) {
        return order % 61 == 0;
    }

    static void book(Message message, DataSource database, String schema, MessageDrivenContext context) {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement(
                        "INSERT INTO " + schema + ".booked (number) VALUES (? + SLEEP(?))")) {
            int order = Integer.parseInt(message.getBody(String.class));
            insert.setInt(1, order);
            insert.setDouble(2, order * 37 % 100 / 1_000.0);
            insert.executeUpdate();
            if (alwaysFails(order) || (order % 7 == 0 && !message.getJMSRedelivered())) {
                context.setRollbackOnly();
            }
        } catch (JMSException | SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
