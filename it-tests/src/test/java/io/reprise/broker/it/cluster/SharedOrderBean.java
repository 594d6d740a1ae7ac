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

/** Records the orders one at a time, in shared transactions. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = SharedOrderBean.QUEUE),
            @ActivationConfigProperty(propertyName = "sharedDataSource", propertyValue = SharedOrderBean.DATASOURCE),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
        })
public class SharedOrderBean implements MessageListener {

    static final String QUEUE = "orders-shared";
    static final String DATASOURCE = "java:jboss/datasources/Audit";

    @Resource(lookup = DATASOURCE)
    private @Nullable DataSource audit;

    @Override
    public void onMessage(Message message) {
        try (Connection connection = Objects.requireNonNull(audit).getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO booked (id) VALUES (?)")) {
            insert.setString(1, message.getBody(String.class));
            insert.executeUpdate();
        } catch (JMSException | SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
