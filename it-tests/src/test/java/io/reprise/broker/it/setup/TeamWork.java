package io.reprise.broker.it.setup;

import jakarta.ejb.EJBException;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** What both teams' beans do: write a row, call the mail service and send a confirmation. */
final class TeamWork {
    static final String MAIL_URL = "team.mail.url";

    private TeamWork() {}

    static void process(Message message, DataSource database, ConnectionFactory broker) {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO work VALUES (?)");
                JMSContext context = broker.createContext()) {
            String item = message.getBody(String.class);
            insert.setString(1, item);
            insert.executeUpdate();
            URI.create(System.getProperty(MAIL_URL)).toURL().openStream().close();
            context.createProducer().send(context.createQueue("confirmations"), item);
        } catch (JMSException | SQLException | IOException e) {
            throw new EJBException(e);
        }
    }
}
