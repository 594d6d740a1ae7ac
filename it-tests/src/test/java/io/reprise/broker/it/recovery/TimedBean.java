package io.reprise.broker.it.recovery;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Writes the time of each message to the shop's journal. */
@MessageDriven(
        activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = TimedBean.MANY))
public class TimedBean implements MessageListener {

    static final String MANY = "many";

    @Resource(lookup = "java:jboss/datasources/Shop")
    DataSource database;

    @Override
    public void onMessage(Message message) {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO journal VALUES (?)")) {
            insert.setLong(1, System.nanoTime());
            insert.executeUpdate();
        } catch (SQLException failure) {
            throw new EJBException(failure);
        }
    }
}
