package io.reprise.broker.it.shared;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Shares an XA datasource. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "shop-xa"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "sharedDataSource", propertyValue = Shop.XA),
            @ActivationConfigProperty(propertyName = "maxMessagesPerTransaction", propertyValue = "5")
        })
public class XaBean implements MessageListener {
    @Resource(lookup = Shop.XA)
    private DataSource database;

    @Resource(lookup = Shop.UNGRANTED)
    private DataSource third;

    @Resource(lookup = Shop.FACTORY)
    private ConnectionFactory factory;

    @Override
    public void onMessage(Message message) {
        try {
            String name = message.getBody(String.class);
            if (!name.equals("no row")) {
                Shop.insert(database, name);
            }
            if (name.equals("third")) {
                Shop.insert(third, "third resource");
            }
            if (!name.equals("no output")) {
                Shop.send(factory, name);
            }
            if (name.equals("fails once") && !message.getJMSRedelivered()) {
                throw new IllegalStateException("The first attempt fails");
            }
        } catch (JMSException | SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
