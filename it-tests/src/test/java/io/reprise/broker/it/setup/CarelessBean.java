package io.reprise.broker.it.setup;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.net.SocketException;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** A bean that ignores the production checklist, in an application that still has a factory of Artemis. */
@JMSConnectionFactoryDefinition(name = "java:app/jms/Own", properties = "connectors=in-vm")
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "careless"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "70")
        })
public class CarelessBean implements MessageListener {
    static final String OUTAGE = "outage";

    @Resource(lookup = "java:/Careless")
    private DataSource dataSource;

    @Override
    public void onMessage(Message message) {
        try (Connection connection = dataSource.getConnection()) {
            connection.getCatalog();
            if (message.getBody(String.class).equals(OUTAGE)) {
                throw new SocketException("A service is down");
            }
        } catch (SQLException | JMSException | SocketException e) {
            throw new IllegalStateException(e);
        }
    }
}
