package com.example.billing;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Writes one invoice for each message and announces it, in a shared transaction. The body names an item. */
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = "billing"))
public class Billing implements MessageListener {
    static final String DATASOURCE = "java:jboss/datasources/Billing";

    private static final String INSERT = "INSERT INTO invoice (id, item) VALUES (?, ?) ON DUPLICATE KEY UPDATE id = id";

    @Resource(lookup = DATASOURCE)
    private DataSource database;

    @Resource
    private ConnectionFactory broker;

    @Override
    public void onMessage(Message message) {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement(INSERT);
                JMSContext jms = broker.createContext()) {
            String item = message.getBody(String.class);
            insert.setString(1, message.getJMSMessageID());
            insert.setString(2, item);
            insert.executeUpdate();
            jms.createProducer()
                    .setProperty("JMS_Reprise_DuplicateId", "invoice-" + message.getJMSMessageID())
                    .send(jms.createTopic("invoices"), "billed " + item);
        } catch (JMSException | SQLException e) {
            throw new EJBException(e);
        }
    }
}
