package com.example.lab;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.TemporaryQueue;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Stores whether a sample, such as {@code 7,glucose,130}, is within the limit of its test. */
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = "samples"))
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class Samples implements MessageListener {
    @Resource(lookup = "java:jboss/datasources/Lab")
    private DataSource database;

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private ConnectionFactory broker;

    @Override
    public void onMessage(Message message) {
        try {
            String[] sample = message.getBody(String.class).split(",");
            store(sample[0], Integer.parseInt(sample[2]) <= requestLimit(sample[1]));
        } catch (JMSException | SQLException e) {
            throw new EJBException(e);
        }
    }

    private int requestLimit(String test) throws JMSException {
        try (JMSContext jms = broker.createContext()) {
            TemporaryQueue replies = jms.createTemporaryQueue();
            jms.createProducer().setJMSReplyTo(replies).send(jms.createQueue("limits"), test);
            String limit;
            try (JMSConsumer consumer = jms.createConsumer(replies)) {
                limit = consumer.receiveBody(String.class, 30_000);
            }
            replies.delete();
            if (limit == null) {
                throw new EJBException("No reply for " + test);
            }
            return Integer.parseInt(limit);
        }
    }

    private void store(String id, boolean normal) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement replace = connection.prepareStatement("REPLACE INTO result VALUES (?, ?)")) {
            replace.setString(1, id);
            replace.setString(2, normal ? "normal" : "high");
            replace.executeUpdate();
        }
    }
}
