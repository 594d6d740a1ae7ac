package io.reprise.broker.it.junit;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Stores each order. The table's defaults add values that a recovery cannot reproduce. */
@JMSDestinationDefinition(name = "java:app/jms/stamps", interfaceName = "jakarta.jms.Queue", destinationName = "stamps")
@MessageDriven(
        activationConfig =
                @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:app/jms/stamps"))
public class Stamper implements MessageListener {
    static final String DATASOURCE = "java:jboss/datasources/Stamps";

    @Resource(lookup = DATASOURCE)
    private DataSource database;

    @Resource
    private TransactionSynchronizationRegistry transaction;

    @Override
    public void onMessage(Message message) {
        try (Connection connection = database.getConnection();
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO `order` (item, remark) VALUES (?, ?)")) {
            insert.setString(1, message.getBody(String.class));
            insert.setString(2, (String) transaction.getResource(Stamper.class));
            transaction.putResource(Stamper.class, "not the first in its transaction");
            insert.executeUpdate();
        } catch (JMSException | SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
