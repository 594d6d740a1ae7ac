package io.reprise.broker.it.cluster;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Records each order in the delivery's XA transaction. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = OrderBean.QUEUE),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "4")
        })
public class OrderBean implements MessageListener {
    static final String QUEUE = "orders";
    static final String TOPIC = "placed";

    @Resource(lookup = "java:jboss/datasources/Shop")
    private @Nullable DataSource shop;

    @Override
    public void onMessage(Message message) {
        try (Connection connection = Objects.requireNonNull(shop).getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO received VALUES (?, ?, ?)")) {
            insert.setString(1, message.getBody(String.class));
            insert.setString(2, System.getProperty("jboss.node.name"));
            insert.setInt(3, message.getIntProperty("JMSXDeliveryCount"));
            insert.executeUpdate();
        } catch (JMSException | SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
