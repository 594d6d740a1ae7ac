package io.reprise.broker.it.adapter.probe;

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

/**
 * A bean that is unaware of replays. It records each message's headers. In the same transaction, {@code send=1}
 * forwards the message's name and {@code xa=1} writes it to a database.
 */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "it.replayed"),
            @ActivationConfigProperty(propertyName = "subscriptions", propertyValue = "it/replayed/>"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true")
        })
public class ReplayedBean implements MessageListener {
    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private ConnectionFactory factory;

    @Resource(lookup = "java:jboss/datasources/Shop")
    private DataSource database;

    @Override
    public void onMessage(Message message) {
        MessageInstructions instructions = MessageInstructions.recordDelivery("replayed", message);
        ProbeLog.add("likeness " + describeHeaders(instructions.name(), message));
        if (instructions.applies("send")) {
            forward(instructions.name());
        }
        if (instructions.applies("xa")) {
            write(instructions.name());
        }
        instructions.execute();
    }

    /** Describes the headers and properties that a replayed copy must share with the original message. */
    static String describeHeaders(String name, Message message) {
        try {
            return String.join(
                    " ",
                    name,
                    message.getStringProperty("JMS_Reprise_ReplicationGroupMsgId"),
                    message.getJMSMessageID(),
                    String.valueOf(message.getJMSTimestamp()),
                    message.getJMSCorrelationID(),
                    message.getJMSDestination().toString(),
                    String.valueOf(message.getJMSDeliveryMode()),
                    message.getStringProperty("colour"));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }

    private void write(String name) {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO replayed (name) VALUES (?)")) {
            insert.setString(1, name);
            insert.executeUpdate();
        } catch (SQLException e) {
            throw new EJBException(e);
        }
    }

    private void forward(String name) {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue("it.replayed.out"), name);
        }
    }
}
